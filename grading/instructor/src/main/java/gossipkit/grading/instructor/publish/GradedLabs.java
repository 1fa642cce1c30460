package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.ProjectPlace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The labs that a package or CI workflow grades. {@code only} limits it to one lab. */
public record GradedLabs(List<String> names, Optional<String> only) {

    private static final long MINUTES_OF_UNKNOWN_LAB = 30;

    static GradedLabs of(Lab lab) {
        return new GradedLabs(List.of(lab.id()), Optional.empty());
    }

    /** The longest time to grade all labs. A handout may have labs of a course that is not loaded. */
    public long minutes() {
        return only.map(List::of).orElse(names).stream()
                .mapToLong(
                        name -> Labs.has(name) ? WorstCaseTime.minutes(Labs.of(name), false) : MINUTES_OF_UNKNOWN_LAB)
                .sum();
    }

    public GradedLabs limitedTo(Optional<String> lab) {
        return new GradedLabs(names, lab);
    }

    /** The labs of the handout in a folder, from any course; empty if the folder is not a handout. */
    public static Optional<GradedLabs> ofHandout(Path folder) {
        if (!Files.exists(folder.resolve("grading/jars/kit.jar"))) {
            return Optional.empty();
        }
        Map<String, ProjectPlace> projects = ProjectPlace.in(folder);
        Stream<String> labsInModules = CourseFolder.labsIn(folder.resolve("exercise")).stream()
                .filter(name ->
                        !name.equals("docs") && Files.exists(folder.resolve("exercise/" + name + "/README.md")));
        return Optional.of(new GradedLabs(
                Stream.concat(labsInModules, projects.keySet().stream()).toList(), Optional.empty()));
    }
}
