package gossipkit.grading.core.compiler;

import gossipkit.grading.core.base.JavaLexer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The documentation comment of a declaration, traditional or in Markdown, and where it stands in its file. */
public record DocComment(int start, String text) {
    /** Each comment between two tokens. Lines that begin with three slashes are one comment, and group 1. */
    private static final Pattern COMMENT =
            Pattern.compile("(?m)(?s:/\\*.*?\\*/)|^[ \\t]*(///.*(?:\\R[ \\t]*///.*)*+)|//.*");

    /** The last one between that position and the token before it. */
    public static Optional<DocComment> before(String source, int position) {
        List<JavaLexer.Token> tokens = JavaLexer.scan(source.substring(0, position));
        return COMMENT.matcher(source)
                .region(tokens.isEmpty() ? 0 : tokens.getLast().end(), position)
                .useAnchoringBounds(false)
                .results()
                // A row of slashes draws a banner, although javac takes it for Markdown.
                .filter(found -> found.group(1) == null
                        ? isTraditional(found.group())
                        : !found.group().contains("////"))
                .map(found -> new DocComment(found.start(), found.group()))
                .reduce((_, later) -> later);
    }

    private static boolean isTraditional(String comment) {
        return comment.startsWith("/**") && !comment.equals("/**/");
    }

    public int end() {
        return start + text.length();
    }

    /** With a line end after it. */
    public String unindented() {
        return text.strip().replaceAll("\n[ \t]*", isTraditional(text) ? "\n " : "\n") + "\n";
    }
}
