package gossipkit.quorum;

import gossipkit.net.Address;
import java.util.Objects;

/** Names one broadcast by its origin and its number there. A liar can write any address and any number into it. */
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
