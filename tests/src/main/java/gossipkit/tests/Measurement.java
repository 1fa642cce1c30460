package gossipkit.tests;

import java.util.Optional;

/**
 * A number counted over a whole run, by which a guarantee is judged. A report compares it with a correct solution's.
 *
 * @param what what was counted, and in which run: {@code false suspicions among 8 members in 40 s}
 * @param value how many there were
 * @param about the member that a replay's diagram focuses on
 */
public record Measurement(String what, long value, Optional<String> about) {

    public static Measurement of(String what, long value) {
        return new Measurement(what, value, Optional.empty());
    }

    /** Returns a copy whose diagram focuses on the given member. */
    public Measurement about(String member) {
        return new Measurement(what, value, Optional.of(member));
    }

    /** @throws GuaranteeBroken unless the value is 0, as it always is for a correct solution */
    public void demandNone() {
        if (value != 0) {
            throw broken("0");
        }
    }

    /**
     * @param ofCorrectClass what correct classes reach in this run: {@code about 8}
     * @throws GuaranteeBroken if the value is above the limit
     */
    public void demandAtMost(long limit, String ofCorrectClass) {
        if (value > limit) {
            throw broken(ofCorrectClass + "; allowed: at most " + limit);
        }
    }

    /**
     * @param ofCorrectClass what correct classes reach in this run: {@code about 8}
     * @throws GuaranteeBroken if the value is below the limit
     */
    public void demandAtLeast(long limit, String ofCorrectClass) {
        if (value < limit) {
            throw broken(ofCorrectClass + "; needed: at least " + limit);
        }
    }

    private GuaranteeBroken broken(String comparison) {
        return new GuaranteeBroken(
                what + ": " + value + " (a correct solution: " + comparison + ")", about.orElse(null));
    }
}
