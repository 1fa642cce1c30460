package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.Legible;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.tests.RuleBroken;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.opentest4j.AssertionFailedError;

/** Parses the message of a failed AssertJ or JUnit assertion into the "expected" and "found" of a report. */
final class FailedAssertion {

    /** AssertJ puts the text of {@code as(...)} first, in brackets. */
    private static final Pattern LABEL = Pattern.compile("\\[([^\\n]*)] (?=\\n|[Ee]xpect)(.*)", Pattern.DOTALL);

    /** The message of {@code allSatisfy} has each failing element with its error. Reports show the first error. */
    private static final Pattern OF_ALL_ELEMENTS = Pattern.compile(
            "\nto satisfy given requirements, but these elements did not:\n.*?\nerror: (?:[\\w.]+Error: )?(.*?)(?:\n\tat |\n\n[^\n]*\nerror: |$)",
            Pattern.DOTALL);

    /**
     * AssertJ's and JUnit's usual messages, most specific first, each with a format for the report's "expected". The
     * format is filled with the label, then with the group {@code claim}: what the assertion demands.
     */
    private static final List<Form> FORMS = List.of(
            new Form(
                    "Expecting size of:\\n.*\\n(?<claim>to be [^\\n]*) but was:? (?<found>\\d+)",
                    "the number of %s %s"),
            new Form("Expected size: (?<claim>\\d+) but was: (?<found>\\d+) in:.*", "the number of %s to be %s"),
            new Form(
                    "Expected size (?<claim>to be between:? \\d+ and \\d+) but was: (?<found>\\d+) in:.*",
                    "the number of %s %s"),
            new Form("expected: <(?<claim>.*)> but was: <(?<found>.*)>", "%s to be %s"),
            new Form("expected:\\s(?<claim>.*)\\n but was:\\s(?<found>.*)", "%s to be %s"),
            new Form("Expecting value (?<claim>to be \\w+) but was (?<found>\\w+)", "%s %s"),
            new Form("Expecting (?<claim>empty) but was: (?<found>.*)", "%s to be %s"),
            new Form("Expecting actual (?<claim>not to be (?<found>empty|null))", "%s %s"),
            new Form("Expecting( \\w+)?:?\\n(?<found>(  [^\\n]*\\n)++)(?<claim>(not )?to .*?)(\\n ?but .*)?", "%s %s"));

    /** AssertJ writes a long as Java does. Reports and diagrams have no such suffix. */
    private static final Pattern LONG_SUFFIX = Pattern.compile("(?<=^| )(-?\\d+)L$");

    /** JUnit puts the class of each value before it if both values read the same. */
    private static final Pattern TWO_VALUES = Pattern.compile("expected: \\S*<.*> but was: \\S*<.*>$", Pattern.DOTALL);

    private FailedAssertion() {}

    /** The message of an assertion. JUnit's is written anew if it hides an empty value. */
    static String messageOf(Throwable assertion) {
        String message = Objects.requireNonNullElse(assertion.getMessage(), "an assertion failed");
        Matcher twoValues = TWO_VALUES.matcher(message);
        if (assertion instanceof AssertionFailedError failed
                && failed.isExpectedDefined()
                && failed.isActualDefined()
                && twoValues.find()) {
            List<Object> values = Arrays.asList(
                    failed.getExpected().getEphemeralValue(), failed.getActual().getEphemeralValue());
            if (values.stream().anyMatch(value -> !Legible.value(value).equals(String.valueOf(value)))) {
                return message.substring(0, twoValues.start())
                        + "expected: <%s> but was: <%s>"
                                .formatted(values.stream().map(Legible::value).toArray());
            }
        }
        return message;
    }

    /** Parses a message. An unknown form is kept whole, and the check's name then says what was expected. */
    static RuleBroken of(String clause, String method, String message) {
        // The message of a soft assertion ends with its source location.
        String text = message.replace("\r\n", "\n").replaceFirst("\nat \\S+\\)$", "");
        Matcher elementError = OF_ALL_ELEMENTS.matcher(text);
        if (elementError.find()) {
            return of(clause, method, elementError.group(1));
        }
        Matcher labelled = LABEL.matcher(text);
        Optional<String> label = labelled.matches() ? Optional.of(labelled.group(1)) : Optional.empty();
        String rest = (label.isPresent() ? labelled.group(2) : text).strip();
        for (Form form : FORMS) {
            Matcher parts = form.pattern().matcher(rest);
            if (parts.matches()) {
                String claim = oneLine(parts.group("claim").replace(":\n", "\n"));
                return new RuleBroken(clause, form.expected(label, claim), oneLine(parts.group("found")));
            }
        }
        return new RuleBroken(clause, "that " + CheckInfo.kebab(method).replace('-', ' '), oneLine(text));
    }

    private static String oneLine(String text) {
        return LONG_SUFFIX.matcher(TestFailure.text(text, "")).replaceFirst("$1");
    }

    private record Form(Pattern pattern, String wording) {

        Form(String pattern, String wording) {
            this(Pattern.compile(pattern, Pattern.DOTALL), wording);
        }

        String expected(Optional<String> label, String claim) {
            return wording.formatted(label.orElse(wording.startsWith("%s") ? "the value" : "elements"), claim);
        }
    }
}
