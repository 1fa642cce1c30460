package gossipkit.grading.core.base;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** Suggests known names for a misspelt one, for "did you mean" messages. */
public final class NearestNames {

    private static final int SUGGESTIONS_MAX = 3;

    private NearestNames() {}

    /** A message suffix with the nearest known names: {@code "; did you mean a or b?"}. */
    public static String suggest(String name, List<String> known) {
        List<String> nearest = known.stream()
                .sorted(Comparator.comparingInt((String candidate) -> levenshtein(name, candidate))
                        .thenComparing(Comparator.naturalOrder()))
                .limit(SUGGESTIONS_MAX)
                .toList();
        return nearest.isEmpty() ? "" : "; did you mean " + String.join(" or ", nearest) + "?";
    }

    /**
     * A message suffix with the nearest known name if this may be a typo. Otherwise it lists all known names after
     * {@code lead}, such as "the labs are".
     */
    public static String orAll(String name, Collection<String> known, String lead) {
        return typoOf(name, known)
                .map(nearest -> "; did you mean " + nearest + "?")
                .orElse("; " + lead + " " + String.join(", ", known) + ".");
    }

    /** The nearest known name, if it is close enough for a typo. */
    public static Optional<String> typoOf(String name, Collection<String> known) {
        ToIntFunction<String> distance =
                one -> levenshtein(name.toLowerCase(Locale.ROOT), one.toLowerCase(Locale.ROOT));
        return known.stream()
                .min(Comparator.comparingInt(distance))
                .filter(nearest -> distance.applyAsInt(nearest) <= Math.max(2, nearest.length() / 3));
    }

    /**
     * As {@link #typoOf}, but stricter, since the names of different people are often alike. It allows one edit, and
     * two in a long name. Swapping two adjacent letters is one edit.
     */
    public static Optional<String> misspelt(String name, Collection<String> known) {
        ToIntFunction<String> edits = one -> isSwapped(name, one) ? 1 : levenshtein(name, one);
        return known.stream()
                .min(Comparator.comparingInt(edits))
                .filter(nearest -> edits.applyAsInt(nearest) <= Math.min(2, (nearest.length() + 1) / 4));
    }

    private static boolean isSwapped(String one, String other) {
        int first = Arrays.mismatch(one.toCharArray(), other.toCharArray());
        return first >= 0
                && first + 1 < one.length()
                && other.equals(
                        one.substring(0, first) + one.charAt(first + 1) + one.charAt(first) + one.substring(first + 2));
    }

    private static int levenshtein(String from, String to) {
        int[] row = new int[to.length() + 1];
        for (int column = 0; column < row.length; column++) {
            row[column] = column;
        }
        for (int letter = 0; letter < from.length(); letter++) {
            computeNextRow(row, from.charAt(letter), to);
        }
        return row[to.length()];
    }

    private static void computeNextRow(int[] row, char letter, String to) {
        int diagonal = row[0]++;
        for (int column = 1; column < row.length; column++) {
            int replaced = diagonal + (letter == to.charAt(column - 1) ? 0 : 1);
            diagonal = row[column];
            row[column] = Math.min(replaced, 1 + Math.min(row[column], row[column - 1]));
        }
    }
}
