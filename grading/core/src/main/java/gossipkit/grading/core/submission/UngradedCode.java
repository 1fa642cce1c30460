package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import java.util.Comparator;
import java.util.Optional;

/**
 * A learner's test, or other code in a test file, that is not graded, for example because it does not compile.
 *
 * @param test its class and method; empty if it is not a test
 * @param file the source file, without any folder
 * @param line the line of the problem; 0 if that is not known
 * @param cause the submission's verdict if nothing else in it can be graded
 * @param reason why, and what to write instead
 */
public record UngradedCode(Optional<String> test, String file, int line, Verdict cause, String reason) {

    public static final Comparator<UngradedCode> ORDER = Comparator.comparing(UngradedCode::file)
            .thenComparingInt(UngradedCode::line)
            .thenComparing(one -> one.test().orElse(""));

    private static final int NAME_CHARS_MAX = 150;
    private static final int REASON_CHARS_MAX = 500;

    public UngradedCode {
        test = test.map(name -> Harmless.line(name, NAME_CHARS_MAX));
        file = Harmless.line(file.substring(file.lastIndexOf('/') + 1), NAME_CHARS_MAX);
        reason = Harmless.line(reason.replaceAll("\\s+", " "), REASON_CHARS_MAX);
    }

    public String place() {
        return line > 0 ? file + ":" + line : file;
    }

    public String testOrPlace() {
        return test.orElse(place());
    }

    public String title() {
        return place() + test.map(", test "::concat).orElse("");
    }

    public String text() {
        return title() + ": " + reason;
    }
}
