package gossipkit.tests;

import java.util.Optional;

/**
 * A number counted over a whole run, by which a guarantee is judged. A report compares it with a correct solution's.
 *
 * @param what what was counted, and in which run: {@code false suspicions among 8 members in 40 s}
 * @param about the member that a replay's diagram focuses on
 */
public record Measurement(String what, long value, Optional<String> about) {

    public static Measurement of(String what, long value) {
        return new Measurement(what, value, Optional.empty());
    }

    public Measurement about(String member) {
        return new Measurement(what, value, Optional.of(member));
    }

    /** @throws GuaranteeBroken unless the value is 0, as it always is for a correct solution */
    public void demandNone() {
        if (value != 0) {
            throw broken("0");
        }
    }

    /** Throws {@link GuaranteeBroken} above the limit. {@code usualValue} is what correct code gets: "about 8". */
    public void demandAtMost(long limit, String usualValue) {
        if (value > limit) {
            throw broken(usualValue + "; allowed: at most " + limit);
        }
    }

    /** Throws {@link GuaranteeBroken} below the limit. {@code usualValue} is what correct code gets: "about 8". */
    public void demandAtLeast(long limit, String usualValue) {
        if (value < limit) {
            throw broken(usualValue + "; needed: at least " + limit);
        }
    }

    private GuaranteeBroken broken(String comparison) {
        return new GuaranteeBroken(
                what + ": " + value + " (a correct solution: " + comparison + ")", about.orElse(null));
    }
}
