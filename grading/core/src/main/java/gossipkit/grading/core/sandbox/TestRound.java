package gossipkit.grading.core.sandbox;

import java.util.List;

/**
 * Under what conditions tests run on each of several implementations.
 *
 * @param seed rules what properties are tried with
 * @param secrets all tests run once for each: it rules the implementation's random streams
 * @param otherOrder whether {@code Set.of} and {@code Map.of} show their elements in the other one of two orders
 */
public record TestRound(long seed, List<Long> secrets, boolean otherOrder) {

    /** Copies the list. */
    public TestRound {
        secrets = List.copyOf(secrets);
    }
}
