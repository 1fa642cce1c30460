package gossipkit.grading.remote.testrunner;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.opentest4j.AssertionFailedError;

/**
 * The two texts of a failed equality assertion. Lenient assertions are ignored: they may allow the first difference.
 *
 * @param remark what the message says before it quotes the texts
 */
record ComparedTexts(String remark, String expected, String found) {
    /** JUnit 3 and 4 failures, whose messages shorten the texts. Only some labs have them. Truth extends one. */
    private static final Set<String> FAILURES_WITH_GETTERS =
            Set.of("org.junit.ComparisonFailure", "junit.framework.ComparisonFailure");

    private static final Pattern END_OF_REMARK = Pattern.compile("(?m)expected:<|^expected *:|^diff\\b");
    private static final String LITERAL = "\"((?:[^\"\\\\\\n]++|\\\\[\"\\\\nrt])*+)\"";
    private static final Pattern HAMCREST =
            Pattern.compile("\\nExpected: (?:is )?" + LITERAL + "\\R +but: was " + LITERAL + "$");

    static Optional<ComparedTexts> of(Throwable thrown) {
        String message = Objects.requireNonNullElse(thrown.getMessage(), "");
        if (thrown instanceof AssertionFailedError failed && failed.isExpectedDefined() && failed.isActualDefined()) {
            return ofJupiterOrAssertJ(failed, message);
        } else if (FAILURES_WITH_GETTERS.contains(thrown.getClass().getName())
                || FAILURES_WITH_GETTERS.contains(
                        thrown.getClass().getSuperclass().getName())) {
            return callGetter(thrown, "getExpected")
                    .flatMap(expected -> callGetter(thrown, "getActual")
                            .map(found -> new ComparedTexts(END_OF_REMARK.split(message, 2)[0], expected, found)));
        }
        Matcher quoted = HAMCREST.matcher(message);
        return quoted.find()
                ? Optional.of(new ComparedTexts(
                        message.substring(0, quoted.start()),
                        quoted.group(1).translateEscapes(),
                        quoted.group(2).translateEscapes()))
                : Optional.empty();
    }

    private static Optional<ComparedTexts> ofJupiterOrAssertJ(AssertionFailedError failed, String message) {
        if (failed.getExpected().getType() == null || failed.getActual().getType() == null) {
            return Optional.empty();
        }
        String expected = String.valueOf(failed.getExpected().getStringRepresentation());
        String found = String.valueOf(failed.getActual().getStringRepresentation());
        String jupiter = "expected: <" + expected + "> but was: <" + found + ">";
        if (message.endsWith(jupiter)) {
            String remark = message.substring(0, message.length() - jupiter.length());
            return Optional.of(new ComparedTexts(remark.replaceFirst("( ==>|,) $", ""), expected, found));
        }
        int assertJ = message.indexOf("\nexpected: ");
        return assertJ >= 0 && message.contains("\n but was: ")
                ? unquoted(expected)
                        .flatMap(wanted -> unquoted(found)
                                .map(got -> new ComparedTexts(message.substring(0, assertJ), wanted, got)))
                : Optional.empty();
    }

    private static Optional<String> unquoted(String value) {
        return Optional.of(value)
                .filter(text -> text.length() > 1 && text.startsWith("\"") && text.endsWith("\""))
                .map(text -> text.substring(1, text.length() - 1));
    }

    private static Optional<String> callGetter(Throwable thrown, String getter) {
        try {
            return Optional.ofNullable(
                    (String) thrown.getClass().getMethod(getter).invoke(thrown));
        } catch (ReflectiveOperationException olderLibrary) {
            // JUnit 3.8.1 has only the message.
            return Optional.empty();
        }
    }
}
