package gossipkit.tests.swim.history;

import static gossipkit.tests.swim.history.Move.SELF;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The peer that sends a message in a SWIM history, given by its number or by a role of {@link Move}. If
 * {@code elsewhere}, the message comes from the peer's other address, not from the one in the member's view.
 */
record Sender(int peer, boolean elsewhere) {

    static Sender from(int peer) {
        return new Sender(peer, false);
    }

    /** Shrinking candidates: the same message from more ordinary senders. */
    List<Move> simpler(Function<Sender, Move> message) {
        Stream<Sender> others = peer == SELF ? Stream.of(from(2), from(3)) : Stream.of(from(peer));
        return others.map(message).toList();
    }

    Optional<String> awkward() {
        if (elsewhere) {
            return Optional.of("a message from a new address of its sender");
        }
        return Optional.of("a message from the member itself").filter(text -> peer == SELF);
    }
}
