package gossipkit.grading.instructor.review;

import gossipkit.grading.core.lab.Lab;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the blocks {@code ```java example} of a page into a JUnit test. Each line of the page keeps its number, so the
 * compiler and stack traces name lines of the page.
 */
final class WorkedExamples {

    static final String CLASS = "ExamplesOfThePageTest";

    private static final Pattern EXPECTATION = Pattern.compile("(.+);\\s*// => (.*)");

    private WorkedExamples() {}

    /** The source of the test, in the package of the reference; empty if the page has no such block. */
    static Optional<String> testOf(LabFileText page, Lab lab) {
        List<MatchResult> blocks = page.blocks("java example");
        if (blocks.isEmpty()) {
            return Optional.empty();
        }
        StringBuilder source = new StringBuilder("package gossipkit.solution." + lab + ";");
        for (String imported : List.of(lab.vocabulary(), "gossipkit.net", "java.time", "java.util")) {
            source.append(" import ").append(imported).append(".*;");
        }
        source.append(" class " + CLASS + " {");
        int line = 1;
        for (MatchResult block : blocks) {
            int fenceLine = page.lineAt(block.start());
            source.append("\n".repeat(fenceLine - line));
            source.append("@org.junit.jupiter.api.Test void line")
                    .append(fenceLine)
                    .append("() throws Exception {\n");
            block.group(1)
                    .lines()
                    .forEach(code -> source.append(withAssertion(code)).append('\n'));
            source.append('}');
            line = page.lineAt(block.end(1));
        }
        return Optional.of(source.append('}').toString());
    }

    /** Turns a line {@code expression; // => text} into an assertion that the expression prints as that text. */
    private static String withAssertion(String code) {
        Matcher expectation = EXPECTATION.matcher(code);
        if (!expectation.matches()) {
            return code;
        }
        String expected = expectation.group(2).strip().replace("\\", "\\\\").replace("\"", "\\\"");
        return "org.junit.jupiter.api.Assertions.assertEquals(\"%s\", String.valueOf((Object) (%s)));"
                .formatted(expected, expectation.group(1));
    }
}
