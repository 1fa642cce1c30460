package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The labs that a package grades, and the Java release that they need. */
public record GradedLabs(List<String> names, int java) {

    private static final Pattern RELEASE = Pattern.compile("compiler\\.release>(\\d\\d)<");

    static GradedLabs of(Lab lab) {
        return new GradedLabs(List.of(lab.id()), lab.java().number());
    }

    /** Those of the handout in that folder, whatever course it came from; empty if it is no handout. */
    public static Optional<GradedLabs> ofHandout(Path folder) {
        if (!Files.exists(folder.resolve("grading/jars/kit.jar"))) {
            return Optional.empty();
        }
        List<String> names = CourseFolder.labsIn(folder.resolve("exercise")).stream()
                .filter(name -> !name.equals("docs") && Files.exists(folder.resolve("exercise/" + name + "/README.md")))
                .toList();
        Matcher release = RELEASE.matcher(TextFile.read(folder.resolve("pom.xml")));
        return Optional.of(new GradedLabs(
                names, release.find() ? Integer.parseInt(release.group(1)) : JavaRelease.DEFAULT.number()));
    }
}
