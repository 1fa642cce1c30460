package gossipkit.grading.remote.testrunner;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.opentest4j.MultipleFailuresError;

/**
 * Where the texts of a failed assertion first differ. It is computed in the test's process, since the texts may be too
 * long to send. Its strings are not yet sanitised for printing.
 *
 * @param remark the test's own message, or empty
 * @param summary one sentence with the place and both characters
 * @param excerpts the lines of both texts around that place
 */
public record TextDifference(String remark, String summary, String excerpts) {
    private static final int REMARK_CHARS_MAX = 2_000;

    /** An identity hash or a lambda's address would move the difference from run to run. */
    private static final Pattern ADDRESS = Pattern.compile("(?<=[\\w;])@([0-9a-f]{5,8}|1)\\b|(\\$\\d+)?/0x[0-9a-f]+");

    /** Empty if the failure compares no texts, or if its own message shows the difference at a glance. */
    public static Optional<TextDifference> of(Throwable thrown) {
        if (thrown instanceof MultipleFailuresError several && several.hasFailures()) {
            int count = several.getFailures().size();
            String which = count == 1 ? "" : count + " assertions failed. The first:\n";
            return of(several.getFailures().get(0))
                    .map(first -> new TextDifference(which + first.remark, first.summary, first.excerpts));
        }
        return thrown instanceof AssertionError
                ? ComparedTexts.of(thrown).flatMap(TextDifference::between)
                : Optional.empty();
    }

    private static Optional<TextDifference> between(ComparedTexts texts) {
        String expected = ADDRESS.matcher(texts.expected()).replaceAll("@...");
        String found = ADDRESS.matcher(texts.found()).replaceAll("@...");
        int index = Arrays.mismatch(expected.toCharArray(), found.toCharArray());
        if (index < 0) {
            return Optional.empty();
        }
        index -= index > 0 && Character.isHighSurrogate(expected.charAt(index - 1)) ? 1 : 0;
        MarkedText wanted = MarkedText.of(expected, index, found);
        MarkedText got = MarkedText.of(found, index, expected);
        if (wanted.isObvious() && got.isObvious()) {
            return Optional.empty();
        }
        return Optional.of(new TextDifference(
                ValueText.cut(texts.remark().strip(), REMARK_CHARS_MAX),
                wanted.place() + ": expected " + wanted.differingCharacter() + " but was " + got.differingCharacter(),
                "expected:" + wanted.excerpt() + "\nbut was:" + got.excerpt()));
    }
}
