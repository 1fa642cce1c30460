package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.JavaLexer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.SourceVersion;
import org.apache.commons.lang3.StringUtils;

/**
 * Private code that {@link LeakSearch} looks for. Matching is by Java tokens, ignoring layout and comments.
 *
 * @param renamable the names that a copy may have changed, each to one other name
 */
record CodePassage(List<String> tokens, Set<String> renamable) {

    CodePassage(String code, Set<String> renamable) {
        this(read(code).tokens(), renamable);
    }

    /** The tokens of a text, and the line of each. */
    record Reading(List<String> tokens, List<Integer> lines) {

        private void add(String code, int firstLine) {
            int line = firstLine;
            int countedUpTo = 0;
            for (JavaLexer.Token token : JavaLexer.scan(code)) {
                line += StringUtils.countMatches(code.substring(countedUpTo, token.start()), '\n');
                countedUpTo = token.start();
                // Braces and "final" are a matter of style, so they are ignored.
                if (!List.of("{", "}", "final").contains(token.text())) {
                    tokens.add(token.text());
                    lines.add(line);
                }
            }
        }
    }

    static Reading read(String code) {
        Reading reading = new Reading(new ArrayList<>(), new ArrayList<>());
        reading.add(code, 1);
        return reading;
    }

    /** Reads a text as Java, as a page that quotes Java, and as Java that is commented out. */
    static List<Reading> readings(String text) {
        if (!text.contains(";")) {
            return List.of();
        }
        // Drops HTML and Word tags, and apostrophes inside words, which would open a char literal.
        String page = StringUtils.replaceEach(
                text.replaceAll("</?(?:span|code|pre|br|p|div|w:\\w+)\\b[^<>\n]*>|(?<=\\w)'(?=\\w)", ""),
                new String[] {"&lt;", "&gt;", "&amp;", "&quot;", "&#39;", "&nbsp;"},
                new String[] {"<", ">", "&", "\"", "'", " "});
        return List.of(read(text), readByLine(page, "[*>+#]"), readByLine(page, "//+|/?\\*+"));
    }

    /** Reads each line alone, since prose may seem to open a comment or a string that swallows the next lines. */
    private static Reading readByLine(String text, String linePrefix) {
        Reading reading = read("");
        String[] lines = text.replaceAll("(?m)^\\h*(?:" + linePrefix + ")", "").split("\n");
        for (int i = 0; i < lines.length; i++) {
            reading.add(lines[i], i + 1);
        }
        return reading;
    }

    /** The line in which a copy begins. */
    Optional<Integer> lineIn(List<Reading> readings) {
        for (Reading reading : readings) {
            for (int start = 0;
                    start + Math.max(1, tokens.size()) <= reading.tokens().size();
                    start++) {
                if (matchesAt(start, reading.tokens())) {
                    return Optional.of(reading.lines().get(start));
                }
            }
        }
        return Optional.empty();
    }

    private boolean matchesAt(int start, List<String> text) {
        Map<String, String> renamed = new HashMap<>();
        for (int i = 0; i < tokens.size(); i++) {
            String wanted = tokens.get(i);
            String found = text.get(start + i);
            if (renamable.contains(wanted) && SourceVersion.isName(found)) {
                // A variable, a field and a method may share a name, and only one of them be renamed.
                String use = (JavaLexer.at(tokens, i - 1).equals(".") ? "." : "")
                        + (JavaLexer.at(tokens, i + 1).equals("(") ? "(" : "");
                if (!renamed.computeIfAbsent(use + wanted, first -> found).equals(found)) {
                    return false;
                }
            } else if (!wanted.equals(found)) {
                return false;
            }
        }
        return true;
    }
}
