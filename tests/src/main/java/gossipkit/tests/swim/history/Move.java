package gossipkit.tests.swim.history;

/**
 * One step of a history. It refers to the run ("answer the last Ping", "one incarnation higher"), so it makes sense after
 * any other steps. Replay tokens hold moves: keep the meaning of what is here.
 *
 * @param kind what happens
 * @param who the peer that acts or is meant: its number, or one of the roles below
 * @param what a second choice; see the kind
 * @param number a third choice; see the kind
 */
public record Move(Kind kind, int who, int what, int number) {

    /** The role of the target of the last tick's Ping. */
    static final int TARGET = 0;

    /** The role of the member under test. */
    static final int SELF = 1;

    /** The role of the sender of the last PingReq. */
    static final int REQUESTER = 8;

    /** The role of the target of the last PingReq. */
    static final int RELAYED = 9;

    /** The number of the first peer of a crowd. */
    static final int CROWD = 10;

    /** What can happen. */
    public enum Kind {
        /** From birth on, setting {@code what} of {@link Setup.Setting} is {@code number}. */
        SETTING,
        /** The next message claims state {@code what} of {@code who}, at the incarnation that {@code number} selects. */
        CLAIM,
        /** The next message claims state {@code what} of {@code number} peers from {@code who} on, as they are held. */
        CLAIMS,
        /** As {@link #CLAIM}, about the member itself, with other metadata or another address, as {@code who} selects. */
        EARLIER_LIFE,
        /** A Gossip comes. For all messages but PingReq and Ack, {@code what} 1 means: from the sender's other address. */
        GOSSIP,
        /** A Sync comes. */
        SYNC,
        /** A SyncRequest comes. */
        SYNC_REQUEST,
        /** A Ping comes, with the seq that {@code number} selects. */
        PING,
        /** A PingReq for {@code what} comes, with the seq that {@code number} selects. */
        PING_REQ,
        /** The same, from the sender's other address. */
        PING_REQ_FROM_ELSEWHERE,
        /** {@code number} PingReqs for {@code what} come. */
        PING_REQS,
        /** An Ack comes for the Ping {@code what} before the last: through {@code who}, and wrong unless {@code number} is 0. */
        ACK,
        /** All Pings that have no Ack get one, the oldest first. */
        ACKS,
        /** The last message comes again. */
        DUPLICATE,
        /** {@code number} ticks, each one period after the last; with {@code what} 1, each Ping is answered at once. */
        TICKS,
        /** Ticks whose Pings are answered at once, until one has no news; at most {@code number}. */
        DRAIN,
        /** The time that {@code number} selects passes, at most until the next tick is due. */
        WAIT,
        /** {@code number} half periods pass without a tick. */
        STALL,
        /** The timer {@code what} before the last fires again; or an unknown one, unless {@code number} is 0. */
        STALE_TIMER,
        /** updateMetadata, with the key {@code what} and the value {@code number}. */
        UPDATE,
        /** updateMetadata, with {@code number} different keys. */
        UPDATES,
        /** bootstrap, with {@code number} seeds from {@code who} on; with {@code what} 1, each of them twice. */
        BOOTSTRAP,
        /** leave. */
        LEAVE,
        /** The queries are called. */
        QUERY,
        /** The call that {@code number} selects gets null. */
        NULL
    }

    /** The same with a smaller number. */
    Move simpler() {
        return kind == Kind.SETTING ? this : new Move(kind, who, what, number / 2);
    }
}
