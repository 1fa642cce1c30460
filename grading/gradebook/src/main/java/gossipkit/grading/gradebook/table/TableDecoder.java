package gossipkit.grading.gradebook.table;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.nio.charset.Charset;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decodes the bytes of a CSV file. Excel's plain "CSV" is in the code page of the user's Windows, and the file does not
 * say which. The kit picks the code page that gives the most plausible words, and warns the user of that guess.
 */
final class TableDecoder {

    private static final int WORDS_MAX = 2_000;
    private static final int EXAMPLE_CHARS_MAX = 40;
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\p{ASCII}&&[^A-Za-z]]+");

    /** The first one wins a tie. Each alphabet is that of one language, or of close relatives. */
    private static final List<CodePage> CODE_PAGES = List.of(
            new CodePage(
                    "Windows-1252",
                    "a-zäöüß",
                    "a-zàâçéèêëîïôùûü",
                    "a-záéíñóúü",
                    "a-záâãàçéêíóôõú",
                    "a-zàèéìòù",
                    "a-zåæøäöé",
                    "a-záðéíóúýþæö"),
            new CodePage(
                    "Windows-1250",
                    "a-zäöüß",
                    "a-ząćęłńóśźż",
                    "a-záäčďéěíĺľňóôŕřšťúůýž",
                    "a-záéíóöőúüű",
                    "a-zčćđšž",
                    "a-zăâîşţ"),
            new CodePage("Windows-1251", "а-яёєіїґўђјљњћџ"));

    private TableDecoder() {}

    private record CodePage(String name, Pattern word) {

        CodePage(String name, String... alphabets) {
            this(name, Pattern.compile("[" + String.join("]+|[", alphabets) + "]+"));
        }

        String decode(byte[] bytes) {
            return new String(bytes, Charset.forName(name));
        }

        Stream<String> nonAsciiWords(byte[] bytes) {
            return BETWEEN_WORDS
                    .splitAsStream(decode(bytes))
                    .filter(text -> text.chars().anyMatch(letter -> letter > Byte.MAX_VALUE))
                    .limit(WORDS_MAX);
        }

        long countPlausibleWords(byte[] bytes) {
            return nonAsciiWords(bytes)
                    .filter(text -> word.matcher(text.toLowerCase(Locale.ROOT)).matches())
                    .count();
        }
    }

    /** @throws UsageError if the bytes are no text */
    static String decode(String file, byte[] bytes, Consumer<String> warnings) {
        String text = TextFile.decode(bytes);
        if (text.indexOf('\0') >= 0 || text.startsWith("%PDF")) {
            throw new UsageError(file + " is not a table that the kit can read: " + TableFile.HOW_TO_SAVE);
        }
        if (TextFile.isUnicode(bytes)) {
            return text;
        }
        CodePage best = Collections.max(CODE_PAGES, Comparator.comparing(page -> page.countPlausibleWords(bytes)));
        String example = best.nonAsciiWords(bytes).findFirst().orElseThrow();
        warnings.accept(file + " is not UTF-8. It was read as " + best.name() + ", which gives \""
                + Harmless.part(example, EXAMPLE_CHARS_MAX) + "\". To be sure of all names, save it as \"CSV UTF-8\"");
        return best.decode(bytes);
    }
}
