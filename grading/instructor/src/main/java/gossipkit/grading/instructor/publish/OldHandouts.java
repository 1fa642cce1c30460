package gossipkit.grading.instructor.publish;

import gossipkit.grading.cli.StarterChanges;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.LabName;
import gossipkit.grading.core.base.TextFile;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads facts from a handout of any release. After {@code handout --update}, a handout has them in today's files. */
public final class OldHandouts {

    private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+)*(-\\w+)?");
    private static final Pattern CHECKSUM = Pattern.compile("(?m)^(" + LabName.REGEX + ")=");
    private static final Pattern LINK_TO_STARTER =
            Pattern.compile("exercise/src/main/java/gossipkit/exercise/([a-z]+)/");

    private OldHandouts() {}

    /** Whether the folder is a handout of a release before this one. Up to 1.9.0, a handout has no version file. */
    public static boolean isOlderThanKit(Path folder) {
        if (!isHandout(folder)) {
            return false;
        }
        Path file = folder.resolve(Contents.VERSION_FILE);
        String version = Files.exists(file) ? TextFile.read(file).strip() : "";
        return !VERSION.matcher(version).matches()
                || Version.parse(version).compareTo(Version.parse(KitVersion.text())) < 0;
    }

    /** The first handouts have no jars. They have the grader's sources like a checkout, but no references. */
    private static boolean isHandout(Path folder) {
        return Files.isDirectory(folder.resolve(Contents.JARS))
                || Files.exists(folder.resolve("grading/kit")) && !Files.exists(folder.resolve("solution"));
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
