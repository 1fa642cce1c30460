package gossipkit.grading.instructor.publish;

import gossipkit.grading.cli.StarterChanges;
import gossipkit.grading.core.base.LabName;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads facts from a handout of any release. After {@code handout --update}, a handout has them in today's files. */
public final class OldHandouts {

    private static final Pattern CHECKSUM = Pattern.compile("(?m)^(" + LabName.REGEX + ")=");
    private static final Pattern LINK_TO_STARTER =
            Pattern.compile("exercise/src/main/java/gossipkit/exercise/([a-z]+)/");

    private OldHandouts() {}

    /** Whether the folder is a handout of release 1.8.0 or older, whose grader refuses a tests-only lab. */
    public static boolean gradesOnlyCode(Path folder) {
        return versionOf(folder).matches("1\\.[0-8]\\..*");
    }

    /** Empty if the folder is no handout. Up to release 1.9.0, only the folders of the jars have the version. */
    private static String versionOf(Path folder) {
        Path file = folder.resolve(Contents.VERSION_FILE);
        if (Files.exists(file)) {
            return TextFile.read(file).strip();
        }
        return CourseFolder.labsIn(folder.resolve(Contents.JARS + "gossipkit/gossipkit-learners")).stream()
                .findFirst()
                .orElse("");
    }

    /** The labs' order in that commit: that of the starters' checksums, or else that of the README's links. */
    static List<String> orderOfLabs(Git git, String commit) {
        Matcher names = git.filesOf(commit).contains(StarterChanges.FILE)
                ? CHECKSUM.matcher(git.run("show", commit + ":" + StarterChanges.FILE))
                : LINK_TO_STARTER.matcher(
                        git.attempt("show", commit + ":README.md").output());
        return names.results().map(name -> name.group(1)).toList();
    }
}
