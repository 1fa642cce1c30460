package gossipkit.grading.core.base;

import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Formats values for failure reports, so that different values look different on every terminal. The result is ASCII,
 * with Java escapes for other characters. Applying a method twice changes nothing.
 */
public final class Legible {

    private static final Pattern NOT_ASCII = Pattern.compile("[^\\x20-\\x7e]");

    /** A space at the start or end of a value, where it is easy to miss. One space after , : ; or > only separates. */
    private static final Pattern OUTER_SPACE =
            Pattern.compile("^ |(?<![,:;>]) (?=[ ,:;)\\]}]|$)|(?<=[,:;>] |[(\\[{]) ");

    private static final Pattern REPEATED_CHARACTER = Pattern.compile("([^ ])\\1{199,}+");
    private static final Pattern DURATION = Pattern.compile("\\bPT(?:-?[0-9.]{1,30}[HMS]){1,3}\\b");
    private static final int MILLIS_DIGITS = 3;
    private static final int NANOS_DIGITS = 9;

    private Legible() {}

    /** Escapes a name or a sentence. A line break in it counts as part of a value, and is escaped too. */
    public static String line(String text) {
        return escaped(OUTER_SPACE, toShortAscii(text));
    }

    /** Escapes a sentence on the first line, and a diagram on any further lines. The diagram keeps its spaces. */
    public static String block(String text) {
        String[] lines = text.split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            lines[i] = i == 0 ? line(lines[i]) : toShortAscii(lines[i]);
        }
        return String.join("\n", lines);
    }

    /** A value as {@code toString} writes it, but with quotes around each part that is empty or blank. */
    public static String value(Object value) {
        if (value instanceof Collection<?> elements) {
            return elements.stream().map(Legible::value).toList().toString();
        } else if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> value(entry.getKey()) + "=" + value(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof Optional<?> optional) {
            return optional.map(Legible::value).toString();
        } else if (value != null && value.getClass().isArray()) {
            return value(IntStream.range(0, Array.getLength(value))
                    .mapToObj(index -> Array.get(value, index))
                    .toList());
        }
        String text = String.valueOf(value);
        if (value instanceof Record && value.getClass().getName().startsWith("gossipkit.")) {
            text = withVisibleComponents(value, text);
        }
        return text.isBlank() ? '"' + text + '"' : text;
    }

    private static String withVisibleComponents(Object record, String text) {
        String visible = text;
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            Object part = ReflectionSupport.invokeMethod(component.getAccessor(), record);
            String plain = component.getName() + "=" + part;
            String quoted = text.contains(plain) ? component.getName() + "=" + value(part) : plain;
            visible = visible.replace(plain + ",", quoted + ",").replace(plain + "]", quoted + "]");
        }
        return visible;
    }

    /** {@code 1500 ms} in place of Java's {@code PT1.5S}. */
    public static String durations(String text) {
        return DURATION.matcher(text).replaceAll(match -> millis(match.group()));
    }

    private static String millis(String text) {
        try {
            Duration time = Duration.parse(text);
            BigDecimal seconds =
                    BigDecimal.valueOf(time.getSeconds()).add(BigDecimal.valueOf(time.getNano(), NANOS_DIGITS));
            return seconds.movePointRight(MILLIS_DIGITS).stripTrailingZeros().toPlainString() + " ms";
        } catch (DateTimeParseException otherText) {
            return text;
        }
    }

    /** Replaces 200 or more equal characters with their count, rewrites durations, and escapes all but ASCII. */
    private static String toShortAscii(String text) {
        String counted = REPEATED_CHARACTER
                .matcher(text)
                .replaceAll(run -> Matcher.quoteReplacement(
                        "<" + run.group().length() / run.group(1).length() + " times " + run.group(1) + ">"));
        return escaped(NOT_ASCII, durations(counted));
    }

    private static String escaped(Pattern which, String text) {
        return which.matcher(text)
                .replaceAll(match -> match.group()
                        .chars()
                        .mapToObj(unit -> String.format("\\\\u%04x", unit))
                        .collect(Collectors.joining()));
    }
}
