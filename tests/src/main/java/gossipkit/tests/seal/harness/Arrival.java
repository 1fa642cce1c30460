package gossipkit.tests.seal.harness;

import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;

/**
 * A message that a neighbour has brought to the subject in the lab "seal", as the model records it.
 *
 * @param due the correct answer of {@code admit}; where the rules allow two, the one that the subject has chosen
 */
record Arrival(long atMillis, String from, Sealed message, Verdict due) {

    /** Whether the message has used up rate-limit tokens, which only a signature check does. */
    boolean isPaidFor() {
        return due == Verdict.ACCEPTED || due == Verdict.FORGED;
    }

    Arrival with(Sealed other) {
        return new Arrival(atMillis, from, other, due);
    }

    Arrival broughtBy(String neighbour) {
        return new Arrival(atMillis, neighbour, message, due);
    }

    Arrival at(long millis) {
        return new Arrival(millis, from, message, due);
    }
}
