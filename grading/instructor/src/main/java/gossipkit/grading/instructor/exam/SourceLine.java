package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.Harmless;

/**
 * A line of a submission, safe to print.
 *
 * @param number from 1
 */
public record SourceLine(String file, int number, String code) {

    private static final int CHARS_MAX = 160;

    /** Makes the text safe to print. */
    public SourceLine {
        file = Harmless.line(file, CHARS_MAX);
        code = Harmless.line(code, CHARS_MAX);
    }

    /** Without the code: whoever answers alone has to look into the submission. */
    public String place() {
        return file + ":" + number;
    }

    @Override
    public String toString() {
        return place() + "  " + code;
    }
}
