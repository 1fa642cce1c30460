package gossipkit.quorum;

import gossipkit.net.Address;
import java.util.Objects;

/**
 * The name of one broadcast. A liar can write any address and any number into it.
 *
 * @param origin who broadcasts
 * @param number which of the origin's broadcasts it is
 */
public record Slot(Address origin, long number) {

    /** @throws NullPointerException if {@code origin} is null */
    public Slot {
        Objects.requireNonNull(origin, "origin");
    }

    /** {@code bob:7946#0}. */
    @Override
    public String toString() {
        return origin + "#" + number;
    }
}
