package gossipkit.grading.importer.suggest;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Splits strings into characters, tokens or words, so that the fuzzer for suggested tests can vary and shrink them. */
final class StringTokens {

    private static final Pattern TOKEN = Pattern.compile("(?s)\\p{L}+|[0-9]+|.");

    private StringTokens() {}

    static List<String> characters(String text) {
        return text.codePoints().mapToObj(Character::toString).toList();
    }

    /** Words, numbers, and each other character. */
    static List<String> tokens(String text) {
        return TOKEN.matcher(text).results().map(MatchResult::group).toList();
    }

    static Stream<String> lowerCaseWords(String text) {
        return tokens(text).stream()
                .filter(token -> Character.isLetter(token.codePointAt(0)))
                .map(word -> word.toLowerCase(Locale.ROOT));
    }

    /** Maps each ASCII letter to {@code a} or {@code A} by its case, and each digit to {@code 0}. */
    static String shape(String text) {
        StringBuilder shape = new StringBuilder();
        for (char next : text.toCharArray()) {
            if (next > 'z' || !Character.isLetterOrDigit(next)) {
                shape.append(next);
            } else {
                shape.append(Character.isDigit(next) ? '0' : Character.isUpperCase(next) ? 'A' : 'a');
            }
        }
        return shape.toString();
    }
}
