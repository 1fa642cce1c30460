package gossipkit.grading.cluster.experiment;

import java.util.OptionalDouble;

/**
 * What a claim says of its figure, and so what the measured figures say of the claim.
 *
 * @param tolerance how far from the value a figure may be that is {@link Relation#ABOUT} so much
 */
public record Rule(Relation relation, double value, double tolerance) {

    /** How a figure is to its value. */
    public enum Relation {
        AT_MOST,
        AT_LEAST,
        ABOUT
    }

    /** What those figures say of the claim. */
    Finding finding(Distribution figures) {
        boolean low = admits(figures.low());
        boolean high = admits(figures.high());
        if (low && high) {
            return Finding.HOLDS;
        }
        if (relation == Relation.ABOUT) {
            return admits(figures.median()) ? Finding.ROUGHLY : Finding.FAILS;
        }
        return low || high ? Finding.SOMETIMES : Finding.FAILS;
    }

    private boolean admits(OptionalDouble figure) {
        double distance = figure.orElse(Double.POSITIVE_INFINITY) - value;
        return switch (relation) {
            case AT_MOST -> distance <= 0;
            case AT_LEAST -> distance >= 0;
            case ABOUT -> Math.abs(distance) <= tolerance;
        };
    }

    /** The rule in words. */
    String text(Spelling spelling) {
        return switch (relation) {
            case AT_MOST -> "at most " + spelling.text(value);
            case AT_LEAST -> "at least " + spelling.text(value);
            case ABOUT -> spelling.text(value) + ", give or take " + spelling.text(tolerance);
        };
    }
}
