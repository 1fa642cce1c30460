package gossipkit.quorum;

import gossipkit.net.Address;
import java.util.Objects;

/** Names a broadcast by the member that started it (origin), and its number there. A lying member can fake both. */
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
