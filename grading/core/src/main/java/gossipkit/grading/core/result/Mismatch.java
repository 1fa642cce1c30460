package gossipkit.grading.core.result;

import gossipkit.grading.core.base.Harmless;
import java.text.Normalizer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What was expected and what was found, written so that a reader can see the difference. */
public record Mismatch(String expected, String found) {

    private static final String GAP = " ... ";

    /** Two texts that share fewer characters than that share them by chance. */
    private static final int SHARED_MIN = 10;

    private static final Pattern INVISIBLE = Pattern.compile("[^\\x20-\\x7e]|^ | (?= |$)");

    /** Makes both texts safe to print. If they would then look alike, what cannot be seen is written as escapes. */
    public static Mismatch of(String expected, String found) {
        if (!lookAlike(expected, found)) {
            return safe(expected, found);
        }
        return lookAlike(escaped(expected), escaped(found))
                ? safe(expected, found + " (prints the same, but is not equal)")
                : safe(escaped(expected), escaped(found));
    }

    private static Mismatch safe(String expected, String found) {
        return new Mismatch(Harmless.block(expected, Integer.MAX_VALUE), Harmless.block(found, Integer.MAX_VALUE));
    }

    /** What is expected may begin with the name of what is compared. */
    private static boolean lookAlike(String expected, String found) {
        return (": " + look(expected)).endsWith(": " + look(found));
    }

    private static String look(String text) {
        String printed = Harmless.block(text, Integer.MAX_VALUE);
        return Normalizer.normalize(printed, Normalizer.Form.NFKC)
                .replaceAll("\\s+", " ")
                .strip();
    }

    private static String escaped(String text) {
        return INVISIBLE
                .matcher(text)
                .replaceAll(match -> match.group()
                        .chars()
                        .mapToObj(unit -> String.format("\\\\u%04x", unit))
                        .collect(Collectors.joining()));
    }

    /** The same in at most so many characters each. Both keep their beginning, and the place where they part. */
    public Mismatch within(int expectedMax, int foundMax) {
        int shared = sharedLength();
        int parting = shared == 0 ? 0 : expected.indexOf(found.substring(0, shared)) + shared;
        return new Mismatch(around(expected, parting, expectedMax), around(found, shared, foundMax));
    }

    /** How much of the beginning of what was found is part of what was expected. */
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

    private static String around(String text, int place, int charsMax) {
        if (text.length() <= charsMax || place <= charsMax * 2 / 3) {
            return Harmless.block(text, charsMax);
        }
        String head = text.substring(0, Harmless.endAt(text, charsMax / 4));
        return Harmless.block(head + GAP + text.substring(Harmless.endAt(text, place - charsMax / 4)), charsMax);
    }
}
