package gossipkit.grading.core.base;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a duration as users write it: a number and a unit, such as {@code 250ms}, {@code 1.5s} or {@code 15 min}. */
public final class Durations {

    private static final Pattern NUMBER_AND_UNIT = Pattern.compile("(\\d{1,30}(?:\\.\\d{1,30})?)\\h*([a-z]+)");
    private static final Map<String, Duration> UNITS = Map.of(
            "ms", Duration.ofMillis(1),
            "s", Duration.ofSeconds(1),
            "m", Duration.ofMinutes(1),
            "min", Duration.ofMinutes(1),
            "h", Duration.ofHours(1),
            "d", Duration.ofDays(1));
    private static final int NUMBER_MAX = 999_999_999;

    private Durations() {}

    /**
     * Only zero needs no unit, since it is the same in all.
     *
     * @throws IllegalArgumentException if the text is no duration in whole milliseconds, with a message for the user
     */
    public static Duration parse(String text) {
        if (text.equals("0")) {
            return Duration.ZERO;
        }
        Matcher parts = NUMBER_AND_UNIT.matcher(text);
        if (!parts.matches() || !UNITS.containsKey(parts.group(2))) {
            throw new IllegalArgumentException("'" + text + "' is not a time, such as 250ms, 10s, 1.5s or 2m");
        }
        BigDecimal number = new BigDecimal(parts.group(1));
        if (number.compareTo(BigDecimal.valueOf(NUMBER_MAX + 1)) >= 0) {
            throw new IllegalArgumentException("'" + text + "' is too long: at most " + NUMBER_MAX + parts.group(2));
        }
        BigDecimal unitMillis = BigDecimal.valueOf(UNITS.get(parts.group(2)).toMillis());
        try {
            return Duration.ofMillis(number.multiply(unitMillis).longValueExact());
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("'" + text + "' is not a whole number of milliseconds", e);
        }
    }
}
