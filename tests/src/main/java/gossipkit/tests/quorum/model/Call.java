package gossipkit.tests.quorum.model;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Kind;
import gossipkit.quorum.QuorumMessage;
import gossipkit.quorum.Slot;
import java.time.Instant;

/** One input from the host to a "quorum" member. A {@link History} is a list of calls. */
public sealed interface Call {

    record Broadcast(Bytes payload) implements Call {}

    record Arrival(Address from, QuorumMessage message) implements Call {

        Arrival showing(Certificate certificate) {
            return new Arrival(from, new QuorumMessage(kind(), slot(), message.payload(), certificate));
        }

        Arrival in(Slot other) {
            return new Arrival(from, new QuorumMessage(kind(), other, message.payload(), certificate()));
        }

        /** Whether both are votes of one kind in one slot. */
        boolean isCountedWith(Arrival other) {
            return kind() != Kind.PROPOSE && kind() == other.kind() && slot().equals(other.slot());
        }

        Bytes payload() {
            return message.payload();
        }

        Kind kind() {
            return message.kind();
        }

        Slot slot() {
            return message.slot();
        }

        Certificate certificate() {
            return message.certificate();
        }
    }

    record Revoke(long serial) implements Call {}

    /** The clock goes forward to that instant, unless it is later already. */
    record Wait(Instant until) implements Call {}
}
