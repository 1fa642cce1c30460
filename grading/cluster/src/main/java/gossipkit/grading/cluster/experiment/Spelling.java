package gossipkit.grading.cluster.experiment;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Function;

/** How figures of one kind are written. */
public enum Spelling {
    /** {@code 1,234} */
    WHOLE(0, ""),
    /** {@code 12.3} */
    TENTHS(1, ""),
    /** {@code 0.12} */
    HUNDREDTHS(2, ""),
    /** {@code 99.5 %} */
    PERCENT(1, " %");

    private final int decimals;
    private final String unit;

    Spelling(int decimals, String unit) {
        this.decimals = decimals;
        this.unit = unit;
    }

    /** The figure with the decimals that are written. */
    double rounded(double figure) {
        return Double.isFinite(figure)
                ? BigDecimal.valueOf(figure)
                        .setScale(decimals, RoundingMode.HALF_UP)
                        .doubleValue()
                : figure;
    }

    /** The figure in words. */
    public String text(double figure) {
        return String.format(Locale.ROOT, "%,." + decimals + "f", figure) + unit;
    }

    /** The figure in words; {@code never} if there is none. */
    public String text(OptionalDouble figure) {
        return figure.isPresent() ? text(figure.getAsDouble()) : "never";
    }

    /** As {@link #range}, and how often it was never reached. */
    public String text(Distribution figures) {
        if (figures.never() == figures.runs()) {
            return neverText(figures);
        }
        return figures.never() == 0 ? range(figures) : range(figures) + ", " + neverText(figures);
    }

    /** {@code 5.1 (4.0 to never)}, or {@code 5.1} if all are alike. */
    public String range(Distribution figures) {
        return range(figures, "never");
    }

    /** As {@link #range(Distribution)}, with another word for a figure that was not reached. */
    String range(Distribution figures, String missing) {
        Function<OptionalDouble, String> word = figure -> figure.isPresent() ? text(figure) : missing;
        String low = word.apply(figures.low());
        String high = word.apply(figures.high());
        return word.apply(figures.median()) + (low.equals(high) ? "" : " (" + low + " to " + high + ")");
    }

    private static String neverText(Distribution figures) {
        return "never on " + figures.never() + " of " + figures.runs() + " seeds";
    }
}
