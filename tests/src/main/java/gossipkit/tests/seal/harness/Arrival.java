package gossipkit.tests.seal.harness;

import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;

/**
 * A message that has come to a gate.
 *
 * @param due its verdict by the rules; where they allow two, the one that the gate has chosen
 */
record Arrival(long atMillis, String from, Sealed message, Verdict due) {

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
