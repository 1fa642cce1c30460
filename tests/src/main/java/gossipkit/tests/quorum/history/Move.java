package gossipkit.tests.quorum.history;

/**
 * One step of a history or a storm. Replay tokens hold moves: keep the meaning of what is here.
 *
 * <p>Members are numbered from 1, and a number above the group's size wraps around. Strangers have negative numbers.
 * The member under test in a history is node1.
 *
 * @param who the sender, or the holder of a revoked certificate
 * @param to in a storm, the member at which it happens
 * @param number of the slot; or the value of a setting; or see the type
 * @param payload one of the {@link Payloads}
 */
public record Move(Type type, int who, int to, int origin, long number, int payload, Credential credential) {

    /** A stranger that is like no member. */
    public static final int MALLORY = -1;

    /** A stranger on the host of the last member. */
    static final int NEIGHBOUR = -2;

    /** A stranger whose address has the hash code of the last member's. */
    static final int LOOKALIKE = -3;

    /** What can happen. The settings come first; they hold from the start, wherever they stand. */
    public enum Type {
        /** There are {@code who} members, and {@code number} may fail. The default is 4 and 1. */
        GROUP,
        /** The addresses are awkward, beginning with that one. */
        ADDRESSES,
        /** The list of members is rotated by so many places. */
        ROTATION,
        /** The group has that limit. */
        MAX_BROADCASTS,
        /** The group has that limit. */
        MAX_PAYLOAD,
        /** The member's own certificate is of the move's credential. */
        OWN_CERTIFICATE,
        /** In a storm, so many of the faulty members do not lie, but have certificates that lapse. */
        LAPSING,
        /** The application broadcasts the payload. */
        BROADCAST,
        /** A message of this kind arrives. */
        PROPOSE,
        /** A message of this kind arrives. */
        ECHO,
        /** A message of this kind arrives. */
        READY,
        /** A serial is revoked: that of the certificate, plus {@code number}. */
        REVOKE,
        /** The clock goes forward to {@code number} of the {@link Moment}s. */
        WAIT,
        /** The next move happens so many times, each time with the next number. */
        EACH_NUMBER,
        /** The next move happens so many times, each time with the next sender. */
        EACH_SENDER,
        /** In a storm, that one of the waiting messages arrives. */
        DELIVER,
        /** In a storm, a copy of that one of the waiting messages arrives. */
        DUPLICATE
    }

    /** A setting, or another move that has only a number. */
    public static Move setting(Type type, long value) {
        return new Move(type, 1, 1, 1, value, Payloads.X, Credential.USUAL);
    }

    /** The size of the group, and how many may fail. */
    public static Move group(int members, int faults) {
        return setting(Type.GROUP, faults).from(members);
    }

    /** The application broadcasts that payload. */
    public static Move broadcast(int payload) {
        return setting(Type.BROADCAST, 0).saying(payload);
    }

    /** That member proposes x in its first slot. */
    public static Move propose(int origin) {
        return setting(Type.PROPOSE, 0).from(origin).of(origin);
    }

    /** That member echoes x in the first slot of node2. */
    public static Move echo(int who) {
        return propose(2).as(Type.ECHO).from(who);
    }

    /** That member is ready for x in the first slot of node2. */
    public static Move ready(int who) {
        return echo(who).as(Type.READY);
    }

    /** That member's usual certificate is revoked. */
    public static Move revoke(int who) {
        return setting(Type.REVOKE, 0).from(who);
    }

    /** The clock goes forward. */
    public static Move waitUntil(Moment moment) {
        return setting(Type.WAIT, moment.ordinal());
    }

    /** The same with another type. */
    public Move as(Type other) {
        return new Move(other, who, to, origin, number, payload, credential);
    }

    /** The same from another sender. */
    public Move from(int sender) {
        return new Move(type, sender, to, origin, number, payload, credential);
    }

    /** The same at another member of a storm. */
    public Move at(int member) {
        return new Move(type, who, member, origin, number, payload, credential);
    }

    /** The same in a slot of another origin. */
    public Move of(int other) {
        return new Move(type, who, to, other, number, payload, credential);
    }

    /** The same with another number. */
    public Move numbered(long other) {
        return new Move(type, who, to, origin, other, payload, credential);
    }

    /** The same with another payload. */
    public Move saying(int other) {
        return new Move(type, who, to, origin, number, other, credential);
    }

    /** The same with another certificate. */
    public Move showing(Credential other) {
        return new Move(type, who, to, origin, number, payload, other);
    }

    boolean isMessage() {
        return type == Type.PROPOSE || type == Type.ECHO || type == Type.READY;
    }

    /** For shrinking: fewer repetitions, or the usual certificate. */
    Move simpler() {
        return type == Type.EACH_NUMBER || type == Type.EACH_SENDER ? numbered(number / 2) : showing(Credential.USUAL);
    }
}
