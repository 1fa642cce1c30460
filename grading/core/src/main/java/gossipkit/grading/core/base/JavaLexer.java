package gossipkit.grading.core.base;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Splits Java source into words, literals and operators, and skips comments. Unlike a parser, it accepts any text in
 * linear time. This matters because it runs in the grader's own process, on broken or hostile files.
 */
public final class JavaLexer {

    private static final Set<String> TYPE_KEYWORDS = Set.of("class", "interface", "enum", "record");
    private static final String TEXT_BLOCK = "\"\"\"";

    private final String text;
    private int position;

    private JavaLexer(String text) {
        this.text = text;
    }

    /** A token, with the index of its first character and the index after its last. */
    public record Token(String text, int start, int end) {}

    public static List<String> tokens(String text) {
        return scan(text).stream().map(Token::text).toList();
    }

    /** The tokens of the source with their positions, for a caller that edits it. */
    public static List<Token> scan(String text) {
        JavaLexer lexer = new JavaLexer(text);
        List<Token> tokens = new ArrayList<>();
        while (lexer.position < text.length()) {
            int start = lexer.position;
            if (!lexer.skipSpaceOrComment()) {
                lexer.skipToken();
                tokens.add(new Token(text.substring(start, lexer.position), start, lexer.position));
            }
        }
        return tokens;
    }

    /** The token at that index; an empty one before the first and after the last. */
    public static String at(List<String> tokens, int index) {
        return index >= 0 && index < tokens.size() ? tokens.get(index) : "";
    }

    /** Whether the token is an identifier or a keyword. */
    public static boolean isWord(String token) {
        return !token.isEmpty() && isWordPart(token.charAt(0)) && !Character.isDigit(token.charAt(0));
    }

    /** Whether the token at that index is the name in the declaration of a type. */
    public static boolean declaresType(List<String> tokens, int index) {
        return TYPE_KEYWORDS.contains(at(tokens, index - 1))
                && isWord(at(tokens, index))
                && !at(tokens, index - 2).equals(".");
    }

    /** The words from that index on that are joined by dots: {@code java.util.List} has three. */
    public static List<String> dottedName(List<String> tokens, int index) {
        List<String> words = new ArrayList<>();
        for (int next = index; isWord(at(tokens, next)); next += 2) {
            words.add(tokens.get(next));
            if (!at(tokens, next + 1).equals(".")) {
                break;
            }
        }
        return words;
    }

    /**
     * Replaces the {@code package} or {@code import} declarations with a matching name, such as {@code java.util.*}.
     * Lines keep their numbers.
     */
    public static String replaceDeclarations(String text, String keyword, Predicate<String> name, String replacement) {
        List<Token> tokens = scan(text);
        List<String> words = tokens.stream().map(Token::text).toList();
        StringBuilder edited = new StringBuilder();
        int copied = 0;
        int keywordAt = -1;
        for (int i = 0; i < words.size(); i++) {
            if (words.get(i).equals(keyword)) {
                keywordAt = i;
            } else if (keywordAt >= 0 && words.get(i).equals(";")) {
                int nameStart = keywordAt + (words.get(keywordAt + 1).equals("static") ? 2 : 1);
                if (name.test(String.join("", words.subList(nameStart, i)))) {
                    int start = tokens.get(keywordAt).start();
                    edited.append(text, copied, start).append(replacement);
                    copied = tokens.get(i).end();
                    edited.append(text.substring(start, copied).replaceAll("[^\r\n]+", ""));
                }
                keywordAt = -1;
            }
        }
        return edited + text.substring(copied);
    }

    /** Renames an identifier wherever it does not follow a dot. Comments and literals stay as they are. */
    public static String rename(String text, String name, String newName) {
        StringBuilder edited = new StringBuilder();
        Token last = new Token("", 0, 0);
        for (Token token : scan(text)) {
            boolean isOccurrence = token.text().equals(name) && !last.text().equals(".");
            edited.append(text, last.end(), token.start()).append(isOccurrence ? newName : token.text());
            last = token;
        }
        return edited + text.substring(last.end());
    }

    /** The source without its comments. Lines keep their numbers. */
    public static String withoutComments(String text) {
        StringBuilder code = new StringBuilder();
        int copied = 0;
        for (Token token : scan(text)) {
            code.append(text.substring(copied, token.start()).replaceAll("\\S[^\n]*", " "))
                    .append(token.text());
            copied = token.end();
        }
        return code + text.substring(copied).replaceAll("[^\n]+", "");
    }

    private static boolean isWordPart(char character) {
        return Character.isSurrogate(character)
                || Character.isJavaIdentifierPart(character) && !Character.isIdentifierIgnorable(character);
    }

    private boolean skipSpaceOrComment() {
        if (Character.isWhitespace(text.charAt(position))) {
            position++;
        } else if (text.startsWith("//", position)) {
            while (position < text.length() && !isAtLineEnd()) {
                position++;
            }
        } else if (text.startsWith("/*", position)) {
            int end = text.indexOf("*/", position + 2);
            position = end < 0 ? text.length() : end + 2;
        } else {
            return false;
        }
        return true;
    }

    private void skipToken() {
        char first = text.charAt(position);
        if (text.startsWith(TEXT_BLOCK, position)) {
            skipLiteral(TEXT_BLOCK);
        } else if (first == '"' || first == '\'') {
            skipLiteral(String.valueOf(first));
        } else if (text.startsWith("++", position) || text.startsWith("--", position)) {
            // These are the only operators whose meaning changes if a space splits them.
            position += 2;
        } else {
            position++;
            while (isWordPart(first) && position < text.length() && isWordPart(text.charAt(position))) {
                position++;
            }
        }
    }

    /** An unclosed literal ends with its line, so that the rest of the file is still understood. */
    private void skipLiteral(String quote) {
        position += quote.length();
        while (position < text.length() && !text.startsWith(quote, position)) {
            if (isAtLineEnd() && !quote.equals(TEXT_BLOCK)) {
                return;
            }
            position += text.charAt(position) == '\\' ? 2 : 1;
        }
        position = Math.min(text.length(), position + quote.length());
    }

    private boolean isAtLineEnd() {
        return text.charAt(position) == '\n' || text.charAt(position) == '\r';
    }

    /** Every word in the sources, also inside string literals, since tests may find classes by reflection. */
    public static Set<String> words(Collection<String> texts) {
        Pattern name = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_]*");
        return texts.stream()
                .flatMap(text -> tokens(text).stream())
                .flatMap(token -> name.matcher(token).results())
                .map(MatchResult::group)
                .collect(Collectors.toCollection(HashSet::new));
    }
}
