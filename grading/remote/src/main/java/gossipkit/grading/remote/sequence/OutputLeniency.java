package gossipkit.grading.remote.sequence;

import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** A difference in standard output that a generated test ignores. Several apply in the order of their declaration. */
public enum OutputLeniency {
    TRAILING_BLANKS("(?m)[ \\t]+$", ""),
    LINE_BREAKS("\\n", ""),
    BLANKS(" ", ""),
    WHITE_SPACE("\\s", ""),
    AMOUNT_OF_WHITE_SPACE("\\s+", " "),
    OUTER_WHITE_SPACE(".trim()", String::trim),
    CASE(".toLowerCase(java.util.Locale.ROOT)", text -> text.toLowerCase(Locale.ROOT));

    private final String source;
    private final UnaryOperator<String> change;

    OutputLeniency(String regex, String replacement) {
        this(
                ".replaceAll(\"" + regex.replace("\\", "\\\\") + "\", \"" + replacement + "\")",
                text -> text.replaceAll(regex, replacement));
    }

    OutputLeniency(String source, UnaryOperator<String> change) {
        this.source = source;
        this.change = change;
    }

    /** The Java source of the String call that does the same in a generated test. */
    public String source() {
        return source;
    }

    public static String apply(List<OutputLeniency> ignored, String output) {
        String rest = output;
        for (OutputLeniency one : ignored) {
            rest = one.change.apply(rest);
        }
        return rest;
    }
}
