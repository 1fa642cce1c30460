package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.base.JavaLexer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.lang.model.SourceVersion;

/**
 * The tokens of a source, by their kinds: all names are one kind, and all literals. Comments, imports and the package
 * are left out, as everybody has them alike.
 */
final class JavaTokens {

    /** No protocol is that long; what follows is not compared. */
    private static final int COUNT_MAX = 100_000;

    /** Also matches a doubled backslash, after which a u begins no escape. */
    private static final Pattern UNICODE_ESCAPE = Pattern.compile("\\\\(?:\\\\|u+(\\p{XDigit}{4}))");

    private static final int HEXADECIMAL = 16;
    private static final int NAME = -1;
    private static final int LITERAL = -2;

    private JavaTokens() {}

    static int[] of(String source) {
        IntStream.Builder kinds = IntStream.builder();
        boolean isSkipped = false;
        for (String token : JavaLexer.tokens(UNICODE_ESCAPE.matcher(source).replaceAll(JavaTokens::unescaped))) {
            if (isSkipped || token.equals("import") || token.equals("package")) {
                isSkipped = !token.equals(";");
            } else {
                kinds.add(kindOf(token));
            }
        }
        return kinds.build().limit(COUNT_MAX).toArray();
    }

    private static String unescaped(MatchResult escape) {
        String digits = escape.group(1);
        return Matcher.quoteReplacement(
                digits == null ? escape.group() : Character.toString(Integer.parseInt(digits, HEXADECIMAL)));
    }

    private static int kindOf(String token) {
        // Unlike later releases, Java 8 takes an underscore for a name.
        if (JavaLexer.isWord(token) && !SourceVersion.isKeyword(token, SourceVersion.RELEASE_8)) {
            return NAME;
        }
        char first = token.charAt(0);
        return first == '"' || first == '\'' || Character.isDigit(first) ? LITERAL : token.hashCode();
    }
}
