package gossipkit.quorum;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.net.Outgoing;
import java.util.Objects;

/** What a member asks its host to do. The member itself does no input or output: it returns actions. */
public sealed interface QuorumAction {

    /** Send a message, maybe to this member itself. It arrives after any delay, in any order, and maybe twice. */
    record Send(Address to, QuorumMessage message) implements QuorumAction, Outgoing {
        /** @throws NullPointerException if anything is null */
        public Send {
            Objects.requireNonNull(to, "to");
            Objects.requireNonNull(message, "message");
        }
    }

    /** Tell the application the payload that the group has agreed on for a slot. That cannot be taken back. */
    record Deliver(Slot slot, Bytes payload) implements QuorumAction {
        /** @throws NullPointerException if anything is null */
        public Deliver {
            Objects.requireNonNull(slot, "slot");
            Objects.requireNonNull(payload, "payload");
        }
    }

    /** Tell the application that its payload is not broadcast. */
    record Refuse() implements QuorumAction {}
}
