package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which files of a lab go into a handout, and which are secret. The default methods suit a lab whose sources
 * lie in the kit's four Maven modules; imported labs override them.
 */
public interface HandoutForm {

    /** The folders to hand out for a built-in lab. {@code %s} is the lab's name. */
    List<String> FOLDERS = List.of(
            "exercise/%s",
            "exercise/src/main/java/gossipkit/exercise/%s",
            "exercise/src/main/java/gossipkit/%s",
            "tests/src/main/java/gossipkit/tests/%s");
    /** The folders to hand out for a course's own lab, whose packages may have any name. */
    List<String> OF_OWN_LAB = List.of("exercise/%s", "exercise/src/main", "tests/src/main/java");

    static HandoutForm of(Lab lab) {
        return lab.isImported() ? new ProjectForm(lab) : () -> lab;
    }

    Lab lab();

    /** Why the starter, judged by its grade, gives too much away; empty if it does not. */
    default Optional<String> problemOfStarter(GradeReport report) {
        boolean earnsNothing =
                report.verdict() == Verdict.GRADED && report.score().equals(Points.ZERO);
        return earnsNothing ? Optional.empty() : Optional.of("it gets " + report.score() + " points");
    }

    /** Whether learners may get a starter that cannot be graded for the given reason. */
    default boolean accepts(Ungradable starter) {
        return false;
    }

    /** The lab as a standalone Maven project; empty if it needs the kit's modules. */
    default Optional<ProjectFiles> standalone(KitFolder kit, boolean isOnlyLab, Optional<ProjectPlace> earlierPlace)
            throws IOException {
        return Optional.empty();
    }

    /** Adds what learners read and edit, from the folder of the lab. */
    default void addToModules(Path root, HandoutFiles files) throws IOException {
        if (ActiveCourse.owns(lab().id())) {
            for (String folder : OF_OWN_LAB) {
                for (Path file : CourseFolder.files(root.resolve(folder.formatted(lab())))) {
                    files.add(root, file);
                }
            }
        } else {
            for (String folder : FOLDERS) {
                files.addAll(root, root.resolve(folder.formatted(lab())));
            }
            CourseClasses.visibleSources(lab())
                    .forEach((path, text) -> files.ofKit().put("tests/src/main/java/" + path, text));
        }
    }

    /** The folder with the interface that learners implement. */
    default Optional<String> apiFolder() {
        return lab().api()
                .map(type -> "exercise/src/main/java/" + type.getPackageName().replace('.', '/'));
    }

    /** The files of an imported project that the grader needs, by their paths on the class path. */
    default SortedMap<String, byte[]> graderEntries(KitFolder kit, boolean withHidden) throws IOException {
        return new TreeMap<>();
    }

    /** The folders with sources whose names and lines no handout may have. */
    default List<Path> secretSources(KitFolder kit) {
        return Stream.concat(Stream.of(kit.solution(lab())), kit.publishedSolution(lab()).stream())
                .toList();
    }

    /** Removes the paths that are not searched for the kit's secrets. */
    default void exemptFromSearch(Set<String> paths) {}

    /** Whether an update must keep this file of an earlier handout, although a new handout lacks it. */
    default boolean keeps(String path) {
        return false;
    }
}
