package gossipkit.grading.cluster.simulation;

import gossipkit.grading.core.base.Durations;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Numbers with their units, as a user writes them. Each throws {@link IllegalArgumentException} for anything else. */
final class Quantities {

    private static final Pattern RANGE = Pattern.compile("([0-9.]+)([a-z]+)?\\.\\.([0-9.]+([a-z]+))");
    private static final Pattern PERCENT = Pattern.compile("([0-9]{1,3}(?:\\.[0-9]+)?)%");
    private static final Pattern SHARE = Pattern.compile("0(?:\\.[0-9]+)?|1(?:\\.0+)?");
    private static final Pattern JAVA_DURATION =
            Pattern.compile("(?<= )PT(?=\\d)(\\d{1,12}H)?(\\d{1,2}M)?(\\d{1,2}(\\.\\d{1,3})?S)?(?<=[HMS])");
    private static final int PERCENT_OF_ONE = 100;
    private static final int WHOLE_MAX = 999_999_999;

    private Quantities() {}

    /** How long a latency is at least and at most. */
    record Range(Duration min, Duration max) {}

    /** A time as a user writes it. */
    static String text(Duration time) {
        long millis = time.toMillis();
        return millis % 1_000 == 0 ? millis / 1_000 + "s" : millis + "ms";
    }

    /** A message of a lab's settings, with {@code 500ms} in place of Java's {@code PT0.5S}. */
    static String asWritten(String message) {
        return JAVA_DURATION.matcher(message).replaceAll(time -> text(Duration.parse(time.group())));
    }

    /** {@code 10..50ms}, {@code 500ms..1s}, or {@code 20ms} for always the same. */
    static Range range(String text) {
        Matcher parts = RANGE.matcher(text);
        if (!parts.matches()) {
            Duration both = Durations.parse(text);
            return new Range(both, both);
        }
        String unit = parts.group(2) == null ? parts.group(4) : parts.group(2);
        Duration min = Durations.parse(parts.group(1) + unit);
        Duration max = Durations.parse(parts.group(3));
        if (min.compareTo(max) > 0) {
            throw new IllegalArgumentException("'" + text + "' begins after its end");
        }
        return new Range(min, max);
    }

    /** A {@link #range} that a message can take. */
    static Range latency(String text) {
        Range range = range(text);
        if (range.max().compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("'" + text + "' is too long: at most 24h");
        }
        return range;
    }

    /** {@code 5%} or {@code 0.05}: a probability. */
    static double share(String text) {
        Matcher percent = PERCENT.matcher(text);
        if (percent.matches()) {
            double share = Double.parseDouble(percent.group(1)) / PERCENT_OF_ONE;
            if (share <= 1) {
                return share;
            }
        } else if (SHARE.matcher(text).matches()) {
            return Double.parseDouble(text);
        }
        throw new IllegalArgumentException("'" + text + "' is not a percentage, such as 5% or 0.05, from 0% to 100%");
    }

    /** A whole number that is not negative. */
    static int whole(String text) {
        if (text.matches("-[0-9]+")) {
            throw new IllegalArgumentException("'" + text + "' must not be negative");
        }
        if (!text.matches("[0-9]+")) {
            throw new IllegalArgumentException("'" + text + "' is not a whole number");
        }
        if (!text.matches("0*[0-9]{1,9}")) {
            throw new IllegalArgumentException("'" + text + "' is too large: at most " + WHOLE_MAX);
        }
        return Integer.parseInt(text);
    }

    /** A seed: any whole number that a long holds. */
    static long seed(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a whole number from " + Long.MIN_VALUE + " to " + Long.MAX_VALUE, e);
        }
    }
}
