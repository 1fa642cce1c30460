package gossipkit.tests.seal.harness;

/**
 * One step of a history of alice's gate. Replay tokens hold moves: keep the meaning of what is here.
 *
 * @param kind what happens
 * @param who a neighbour or an origin, by number
 * @param choice see the kind
 */
public record Move(Kind kind, int who, int choice) {

    /** What can happen. */
    public enum Kind {
        /** From the start, the window has that size. */
        WINDOW,
        /** From the start, maxAge is so many milliseconds. */
        MAX_AGE,
        /** From the start, that is the peerRate. */
        PEER_RATE,
        /** From the start, that is the totalRate. */
        TOTAL_RATE,
        /** From the start, the cluster has that one of the awkward names. */
        CLUSTER,
        /** The time that the choice selects passes. */
        WAIT,
        /** From now on, that neighbour brings the messages. */
        NEIGHBOUR,
        /** The next message has the age that the choice selects. */
        AGE,
        /** The next message is forged in the way that the choice selects. */
        FORGE,
        /** A message of that origin comes; the choice selects how far its number is from the highest accepted one. */
        MESSAGE,
        /** The message so many before the last comes again, as its origin has sealed it. */
        AGAIN,
        /** The last message comes again just as it came, also if it was forged. */
        COPY,
        /** From now on, messages have the payload that the choice selects. */
        PAYLOAD,
        /** So many messages of that origin come at once, each with the next number. */
        BURST,
        /** So many messages come at once, each from another neighbour, and from {@code who} origins in turn. */
        CROWD,
        /** Alice seals so many messages. */
        SEAL
    }
}
