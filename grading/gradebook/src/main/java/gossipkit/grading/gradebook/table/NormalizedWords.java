package gossipkit.grading.gradebook.table;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Normalises names and headers, so that they can be compared regardless of case, accents and punctuation. */
public final class NormalizedWords {

    private static final Pattern ACCENTS = Pattern.compile("\\p{M}+");
    private static final Pattern WORD = Pattern.compile("\\p{L}+|\\p{N}+");

    private NormalizedWords() {}

    /** The runs of letters and the runs of digits, in lower case and without accents. */
    public static List<String> of(String text) {
        return WORD.matcher(folded(text)).results().map(MatchResult::group).toList();
    }

    /** All words, joined. Two texts with the same key count as the same. */
    public static String key(String text) {
        return String.join("", of(text));
    }

    private static String folded(String text) {
        String decomposed = Normalizer.normalize(text, Normalizer.Form.NFKD);
        // Unicode does not split these letters into a base letter and an accent.
        return ACCENTS.matcher(decomposed)
                .replaceAll("")
                .toLowerCase(Locale.ROOT)
                .replace('ł', 'l')
                .replace('ø', 'o')
                .replace('đ', 'd')
                .replace('ı', 'i')
                .replace("ß", "ss");
    }
}
