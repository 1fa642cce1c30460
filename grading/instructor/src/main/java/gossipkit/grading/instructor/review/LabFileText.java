package gossipkit.grading.instructor.review;

import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.Flaw;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The text of one file of a lab. The reviews of {@code kit verify} use it to give a {@link Flaw} its line.
 *
 * @param text with {@code \n} as the end of each line; empty if there is no such file
 */
record LabFileText(Path path, String text) {

    static LabFileText read(Path path) {
        return of(path, Files.isRegularFile(path) ? TextFile.read(path) : "");
    }

    /** The lab.yaml on the class path, which the kit runs with. An installed kit has no source file for it. */
    static LabFileText card(KitFolder kit, Lab lab) {
        return of(kit.card(lab), Resource.text(Labs.class, "/gossipkit/tests/" + lab + "/lab.yaml"));
    }

    private static LabFileText of(Path path, String text) {
        return new LabFileText(path, text.replace("\r\n", "\n"));
    }

    boolean exists() {
        return Files.isRegularFile(path);
    }

    List<MatchResult> matches(Pattern pattern) {
        return pattern.matcher(text).results().toList();
    }

    /** The content of each fenced block of Markdown with that info string, as group 1. */
    List<MatchResult> blocks(String info) {
        return matches(Pattern.compile("(?ms)^```" + Pattern.quote(info) + " *\n(.*?)^```"));
    }

    int lineAt(int index) {
        return 1 + (int) text.chars().limit(index).filter(c -> c == '\n').count();
    }

    Flaw flawAt(int index, String what) {
        return new Flaw(path, lineAt(index), what);
    }

    /** A flaw at the last landmark found. Landmarks are texts, searched for one after another until one is missing. */
    Flaw flaw(String what, String... landmarks) {
        int index = -1;
        for (String landmark : landmarks) {
            int next = text.indexOf(landmark, index + 1);
            if (next < 0) {
                break;
            }
            index = next + landmark.length() - 1;
        }
        return index < 0 ? new Flaw(path, what) : flawAt(index, what);
    }
}
