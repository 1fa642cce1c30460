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
 * The text of one file of a lab, which can tell the line of a flaw.
 *
 * @param text with {@code \n} as the end of each line; empty if there is no such file
 */
record LabFile(Path path, String text) {

    static LabFile read(Path path) {
        return of(path, Files.isRegularFile(path) ? TextFile.read(path) : "");
    }

    /** The card that the kit runs with. The package has no source of it. */
    static LabFile card(KitFolder kit, Lab lab) {
        return of(kit.card(lab), Resource.text(Labs.class, "/gossipkit/tests/" + lab + "/lab.yaml"));
    }

    private static LabFile of(Path path, String text) {
        return new LabFile(path, text.replace("\r\n", "\n"));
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

    /** The line of the character at that index. */
    int lineAt(int index) {
        return 1 + (int) text.chars().limit(index).filter(c -> c == '\n').count();
    }

    Flaw flawAt(int index, String what) {
        return new Flaw(path, lineAt(index), what);
    }

    /** @param landmarks texts that lead to the line, each after the one before; the search ends at one that is missing */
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
