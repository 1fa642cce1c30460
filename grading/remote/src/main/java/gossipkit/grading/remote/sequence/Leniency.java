package gossipkit.grading.remote.sequence;

import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** Something that a suggested test ignores in standard output. Several apply in the order of their declaration. */
public enum Leniency {
    TRAILING_BLANKS("(?m)[ \\t]+$", ""),
    LINE_BREAKS("\\n", ""),
    BLANKS(" ", ""),
    WHITE_SPACE("\\s", ""),
    AMOUNT_OF_WHITE_SPACE("\\s+", " "),
    OUTER_WHITE_SPACE(".trim()", String::trim),
    CASE(".toLowerCase(java.util.Locale.ROOT)", text -> text.toLowerCase(Locale.ROOT));

    private final String source;
    private final UnaryOperator<String> change;

    Leniency(String regex, String replacement) {
        this(
                ".replaceAll(\"" + regex.replace("\\", "\\\\") + "\", \"" + replacement + "\")",
                text -> text.replaceAll(regex, replacement));
    }

    Leniency(String source, UnaryOperator<String> change) {
        this.source = source;
        this.change = change;
    }

    /** The call on a string that has this effect in a test. */
    public String source() {
        return source;
    }

    /** The output without all that is ignored. */
    public static String apply(List<Leniency> ignored, String output) {
        String rest = output;
        for (Leniency one : ignored) {
            rest = one.change.apply(rest);
        }
        return rest;
    }
}
