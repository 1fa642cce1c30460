package gossipkit.grading.core.result;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Legible;

/** The expected and the actual value of a failure, formatted so that a report's reader can see the difference. */
public record ValueMismatch(String expected, String found) {

    private static final String ELLIPSIS = " ... ";

    /** A shorter common part of two texts is treated as chance. */
    private static final int SHARED_MIN = 10;

    /** Makes both texts legible, and safe to print. Says so if they still look alike. */
    public static ValueMismatch of(String expected, String found) {
        String wanted = Legible.block(expected);
        String got = Legible.block(found);
        // The expected text may begin with a label, as in "size: 3".
        String note = (": " + wanted).endsWith(": " + got) ? " (prints the same, but is not equal)" : "";
        return new ValueMismatch(Harmless.withoutCommands(wanted), Harmless.withoutCommands(got + note));
    }

    /** Cuts each text to its own maximum length. Both keep their beginning, and the place where they differ. */
    public ValueMismatch within(int expectedMax, int foundMax) {
        int shared = sharedLength();
        int differenceAt = shared == 0 ? 0 : expected.indexOf(found.substring(0, shared)) + shared;
        return new ValueMismatch(excerpt(expected, differenceAt, expectedMax), excerpt(found, shared, foundMax));
    }

    /** The length of the longest prefix of {@code found} that occurs in {@code expected}. */
    private int sharedLength() {
        int low = 0;
        for (int high = found.length(); low < high; ) {
            int middle = (low + high + 1) / 2;
            if (expected.contains(found.substring(0, middle))) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low < SHARED_MIN ? 0 : low;
    }

    /** Shortens the text. If the focus would be cut off, it skips from the text's start to shortly before the focus. */
    private static String excerpt(String text, int focus, int charsMax) {
        if (text.length() <= charsMax || focus <= charsMax * 2 / 3) {
            return Harmless.block(text, charsMax);
        }
        String head = text.substring(0, Harmless.endAt(text, charsMax / 4));
        return Harmless.block(head + ELLIPSIS + text.substring(Harmless.endAt(text, focus - charsMax / 4)), charsMax);
    }
}
