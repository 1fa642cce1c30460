package gossipkit.grading.cluster.memberlist;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.swim.MemberState;
import java.util.List;
import java.util.Optional;

/**
 * A message of memberlist. Incarnations begin at 1. A claim names who makes it in {@code from}; a member that says of
 * itself that it is dead has left.
 */
public sealed interface Packet {

    /** What is said about a member. */
    sealed interface Claim extends Packet {

        /** The name of the member that it is about. */
        String node();

        /** A higher one is newer. */
        long incarnation();
    }

    /**
     * "Are you there?"
     *
     * @param node who is meant; others have to be silent. Empty means anybody
     * @param sender who wants to know; older members do not say
     */
    record Ping(long seq, String node, Optional<Sender> sender) implements Packet {}

    /**
     * "Please ping that member for me."
     *
     * @param nack whether to say so if no answer comes
     */
    record PingReq(long seq, String node, Address target, boolean nack, Optional<Sender> sender) implements Packet {}

    /**
     * Who asks, and where the answer goes.
     *
     * @param node its name; may be empty
     */
    record Sender(String node, Address address) {}

    /** "I am here", or somebody else is. It does not say who. */
    record Ack(long seq) implements Packet {}

    /** "That member did not answer me." */
    record Nack(long seq) implements Packet {}

    /**
     * A member is there.
     *
     * @param meta what it says about itself; see {@link Tags}
     * @param versions six bytes: least, greatest and present version of the protocol, and the same of the application
     */
    record Alive(String node, long incarnation, Address address, Bytes meta, Bytes versions) implements Claim {}

    /** Somebody gets no answer from a member. */
    record Suspect(String node, long incarnation, String from) implements Claim {}

    /** A member is dead; or has left, if it says so itself. */
    record Dead(String node, long incarnation, String from) implements Claim {

        /** Whether the member said so itself. */
        public boolean hasLeft() {
            return node.equals(from);
        }
    }

    /** Something that is the application's. */
    record User(Bytes content) implements Packet {}

    /** "This will not do." */
    record Refusal(String reason) implements Packet {}

    /**
     * All that a member knows, over a stream; the other side answers in the same form.
     *
     * @param join whether the sender is new
     * @param application what the application adds
     */
    record Exchange(List<Entry> members, boolean join, Bytes application) implements Packet {

        /** Copies the list. */
        public Exchange {
            members = List.copyOf(members);
        }
    }

    /** One member in an {@link Exchange}. memberlist numbers the states in the order of {@link MemberState}. */
    record Entry(Alive member, MemberState state) {}
}
