package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.lab.CheckInfo;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Quotes the statement at which a test of an imported lab has failed. It reads only the sources that learners get. */
final class TestStatement {
    private static final Pattern PLACE = Pattern.compile("([^:]+):(\\d{1,9})");
    private static final int LINES_AROUND_MAX = 8;
    private static final int CHARS_MAX = 1_000;

    private TestStatement() {}

    /** @param place a file and a line, as stack traces write them */
    static Optional<String> of(CheckInfo check, String place) {
        Matcher found = PLACE.matcher(place);
        if (check.hidden() || !found.matches()) {
            return Optional.empty();
        }
        Map<String, String> sources = check.lab().project().tests(false);
        List<String> paths = sources.keySet().stream()
                .filter(path -> ("/" + path).endsWith("/" + found.group(1)))
                .toList();
        String inPackage = check.type().getName().replace('.', '/').replaceFirst("[^/]*$", "") + found.group(1);
        return Optional.ofNullable(sources.get(paths.size() == 1 ? paths.get(0) : inPackage))
                .flatMap(source -> at(source.lines().toList(), Integer.parseInt(found.group(2))));
    }

    /** The lines of the statement around {@code line}, which counts from 1. */
    static Optional<String> at(List<String> lines, int line) {
        if (line < 1 || line > lines.size()) {
            return Optional.empty();
        }
        int from = line - 1;
        while (from > Math.max(0, line - LINES_AROUND_MAX)
                && (!endsStatement(lines, from) || parenDepth(lines, from) > parenDepth(lines, line))) {
            from--;
        }
        // Skip leading lines that are blank or only comments.
        while (from < line - 1 && tokensOfFirstLines(lines, from).equals(tokensOfFirstLines(lines, from + 1))) {
            from++;
        }
        int to = line;
        while (to < lines.size() && (!endsStatement(lines, to) || parenDepth(lines, to) > parenDepth(lines, from))) {
            if (to == line + LINES_AROUND_MAX) {
                return Optional.of(quote(lines.subList(from, to)) + " ...");
            }
            to++;
        }
        return Optional.of(quote(lines.subList(from, to)));
    }

    private static String quote(List<String> lines) {
        return Harmless.block(String.join("\n", lines).replace("\t", "    ").stripIndent(), CHARS_MAX);
    }

    private static boolean endsStatement(List<String> lines, int count) {
        List<String> tokens = tokensOfFirstLines(lines, count);
        return List.of(";", "{", "}").contains(JavaLexer.at(tokens, tokens.size() - 1));
    }

    /** How many parentheses are open after the first {@code count} lines. */
    private static int parenDepth(List<String> lines, int count) {
        List<String> tokens = tokensOfFirstLines(lines, count);
        return Collections.frequency(tokens, "(") - Collections.frequency(tokens, ")");
    }

    private static List<String> tokensOfFirstLines(List<String> lines, int count) {
        return JavaLexer.tokens(String.join("\n", lines.subList(0, count)));
    }
}
