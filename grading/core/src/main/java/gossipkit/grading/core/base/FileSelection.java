package gossipkit.grading.core.base;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which files of a submission were graded, for its report. Paths are relative to the submission, and safe to print.
 *
 * @param graded the file that declares the class of the lab, or else another class that the lab asks for
 * @param helpers the other files that were compiled
 * @param passedOver the first files that were not compiled, duplicates first
 * @param morePassedOver how many further files were not compiled
 * @param notUtf8 the compiled files that are in another encoding, by the names that the compiler gives them
 * @param remarks notes for the learner about the compiled files
 * @param isStarter whether the compiled files have the code of the lab's starter
 */
public record FileSelection(
        String graded,
        List<String> helpers,
        List<PassedOver> passedOver,
        int morePassedOver,
        List<String> notUtf8,
        List<String> remarks,
        boolean isStarter) {

    private static final int PASSED_OVER_MAX = 20;
    private static final int CHARS_MAX = 200;

    private static final String ENCODING_ERROR = ":\\d+: (illegal (character|escape|unicode)|unclosed )";

    /** A file that was not compiled, and the reason in a few words. */
    public record PassedOver(String file, String reason) {

        public PassedOver {
            file = safe(file);
            reason = safe(reason);
        }
    }

    /** Makes the paths safe to print, and cuts a long list. */
    public FileSelection {
        graded = safe(graded);
        helpers = helpers.stream().map(FileSelection::safe).toList();
        morePassedOver += Math.max(0, passedOver.size() - PASSED_OVER_MAX);
        passedOver = passedOver.stream().limit(PASSED_OVER_MAX).toList();
        notUtf8 = List.copyOf(notUtf8);
        remarks = List.copyOf(remarks);
    }

    public FileSelection withMore(List<String> moreRemarks) {
        List<String> all = Stream.concat(remarks.stream(), moreRemarks.stream()).toList();
        return new FileSelection(graded, helpers, passedOver, morePassedOver, notUtf8, all, isStarter);
    }

    public FileSelection asStarter() {
        return new FileSelection(graded, helpers, passedOver, morePassedOver, notUtf8, remarks, true);
    }

    /** Whether there was nothing to report: the graded file has the expected name, and all files were compiled. */
    public boolean isObvious(String expectedName) {
        return graded.equals(expectedName) && passedOver.isEmpty() && remarks.isEmpty();
    }

    /** The compiler's errors, after a line about the encoding if that can be their cause. */
    public String explain(String errors) {
        Optional<String> garbled = notUtf8.stream()
                .filter(file -> Pattern.compile("(?m)^" + Pattern.quote(file) + ENCODING_ERROR)
                        .matcher(errors)
                        .find())
                .findFirst();
        return garbled.map(file -> file + " is not UTF-8, which can cause these errors: save it as UTF-8\n" + errors)
                .orElse(errors);
    }

    private static String safe(String text) {
        return Harmless.line(text, CHARS_MAX);
    }
}
