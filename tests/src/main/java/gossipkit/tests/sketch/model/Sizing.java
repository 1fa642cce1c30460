package gossipkit.tests.sketch.model;

import gossipkit.sketch.Shape;
import gossipkit.tests.RuleBroken;
import java.util.Locale;
import java.util.Optional;

/** Checks the Bloom filter size that one call of {@code shapeFor} returns, by rules S1 and S2 of "sketch". */
public record Sizing(long items, double rate) {

    /** The natural logarithm of 2, the same on every JVM. */
    public static final double LN2 = StrictMath.log(2);

    /** Within this distance of a rounding border, a subject may round either way. */
    private static final double TOLERANCE = 1e-6;

    public Optional<RuleBroken> judge(Shape found) {
        double n = Math.max(items, 1);
        double bits = -n * StrictMath.log(rate) / LN2 / LN2;
        if (found == null || found.bits() < capped(bits - TOLERANCE) || found.bits() > capped(bits + TOLERANCE)) {
            return broken(clauseOfBits(bits, found), capped(bits) + " bits", found, "-n ln(rate) / (ln 2)^2", bits);
        }
        double hashes = found.bits() / n * LN2;
        if (found.hashes() < rounded(hashes - TOLERANCE) || found.hashes() > rounded(hashes + TOLERANCE)) {
            String expected = new Shape(found.bits(), rounded(hashes)).toString();
            return broken("S2", expected, found, "(bits / n) ln 2", hashes);
        }
        return Optional.empty();
    }

    private String clauseOfBits(double exact, Shape found) {
        if (exact > Shape.MAX_BITS) {
            return "S1.at-most-max-bits";
        } else if (found != null && found.bits() == capped(exact) - 1) {
            return "S1.rounded-up";
        }
        return items == 0 ? "S1.no-items" : "S1";
    }

    private static int capped(double bits) {
        return (int) Math.min(Shape.MAX_BITS, Math.ceil(bits));
    }

    private static int rounded(double hashes) {
        return (int) Math.max(1, Math.round(hashes));
    }

    private Optional<RuleBroken> broken(String rule, String expected, Shape found, String formula, double exact) {
        return Optional.of(new RuleBroken(
                rule,
                "shapeFor(" + items + ", " + rate + "): " + expected,
                found + String.format(Locale.ROOT, "\nbefore rounding and limits, %s is %.6f", formula, exact)));
    }
}
