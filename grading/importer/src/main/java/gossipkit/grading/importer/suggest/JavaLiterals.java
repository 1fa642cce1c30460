package gossipkit.grading.importer.suggest;

import gossipkit.grading.remote.sequence.LiteralTerms;
import gossipkit.grading.remote.sequence.Term;
import java.math.BigDecimal;
import java.util.Locale;

/** Writes the literals of suggested tests as Java source. The source is ASCII, so it compiles in any encoding. */
final class JavaLiterals {

    private static final String CHARS_TO_ESCAPE = "\b\t\n\f\r\\";
    private static final String ESCAPE_LETTERS = "btnfr\\";
    private static final int PLAIN_DIGITS_MAX = 12;

    private JavaLiterals() {}

    /** @param type the name of the literal's class in the source */
    static String of(Term literal, String type) {
        String text = literal.text();
        return switch (literal.type()) {
            case "java.lang.String" -> quoted(text, '"');
            case "java.lang.Character" -> quoted(text, '\'');
            case "java.lang.Integer", "java.lang.Boolean" -> text;
            case "java.lang.Long" -> text + "L";
            case "java.lang.Short" -> "(short) " + text;
            case "java.lang.Byte" -> "(byte) " + text;
            case "java.lang.Double" -> floatingPoint(literal, type, "");
            case "java.lang.Float" -> floatingPoint(literal, type, "f");
            case "java.math.BigInteger", "java.math.BigDecimal" -> "new " + type + "(\"" + text + "\")";
            default -> LiteralTerms.value(literal).isPresent() ? type + ".parse(\"" + text + "\")" : type + "." + text;
        };
    }

    private static String floatingPoint(Term literal, String type, String suffix) {
        return switch (literal.text()) {
            case "NaN" -> type + ".NaN";
            case "Infinity" -> type + ".POSITIVE_INFINITY";
            case "-Infinity" -> type + ".NEGATIVE_INFINITY";
            case "-0.0" -> "-0.0" + suffix;
            default -> {
                BigDecimal number = ReferenceConstants.numberOf(literal).orElseThrow();
                boolean plain = Math.abs(number.precision() - number.scale()) < PLAIN_DIGITS_MAX;
                yield (plain
                                ? number.setScale(Math.max(1, number.scale())).toPlainString()
                                : number.unscaledValue() + "e" + -number.scale())
                        + suffix;
            }
        };
    }

    private static String quoted(String text, char quote) {
        StringBuilder source = new StringBuilder().append(quote);
        for (char next : text.toCharArray()) {
            int special = (CHARS_TO_ESCAPE + quote).indexOf(next);
            if (special >= 0) {
                source.append('\\').append((ESCAPE_LETTERS + quote).charAt(special));
            } else {
                source.append(next < ' ' || next > '~' ? String.format(Locale.ROOT, "\\u%04x", (int) next) : next);
            }
        }
        return source.append(quote).toString();
    }
}
