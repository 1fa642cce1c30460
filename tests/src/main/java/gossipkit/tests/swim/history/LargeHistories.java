package gossipkit.tests.swim.history;

import gossipkit.swim.MemberState;
import gossipkit.tests.Awkward;
import gossipkit.tests.swim.history.Move.Kind;
import gossipkit.tests.swim.history.Setup.Setting;
import java.util.List;

/** Histories in which one thing is large: the cluster, the news, the open requests, the metadata. */
final class LargeHistories {

    private static final int ALIVE = MemberState.ALIVE.ordinal();
    private static final int SUSPECT = MemberState.SUSPECT.ordinal();
    private static final int DEAD = MemberState.DEAD.ordinal();

    private static final Move GOSSIP = new Move(Kind.GOSSIP, 2, 0, 0);
    private static final Move QUERY = new Move(Kind.QUERY, Move.CROWD, 0, 0);
    private static final Move SYNC_REQUEST = new Move(Kind.SYNC_REQUEST, 2, 0, 0);
    private static final Move UPDATE = new Move(Kind.UPDATE, 0, 0, 0);

    /** All of them, the smaller ones first. */
    static final List<List<Move>> ALL = List.of(
            allNewsIsSent(Awkward.SIZES.get(0)),
            everybodyDies(Awkward.SIZES.get(1)),
            manyKeys(Awkward.SIZES.get(2)),
            largeSettings(Awkward.SIZES.get(1)),
            everybodyDies(Awkward.SIZES.get(3)),
            aWholePass(Awkward.SIZES.get(2)),
            manyRequests(Awkward.SIZES.get(4)));

    private LargeHistories() {}

    private static List<Move> allNewsIsSent(int peers) {
        return List.of(crowd(ALIVE, peers), GOSSIP, UPDATE, ticks(2 * peers + 2), QUERY);
    }

    /** A few stay alive, to hear of it. Those that are never heard of alive are dead strangers. */
    private static List<Move> everybodyDies(int peers) {
        return List.of(
                Setting.SUSPICION_MULTIPLIER.is(1),
                Setting.RETENTION_TENTHS.is(40),
                Setting.MAX_PIGGYBACK.is(peers),
                new Move(Kind.CLAIMS, 2, ALIVE, 4),
                crowd(SUSPECT, peers),
                GOSSIP,
                ticks(7),
                SYNC_REQUEST,
                crowd(ALIVE, peers),
                GOSSIP,
                ticks(5),
                crowd(DEAD, peers),
                GOSSIP,
                SYNC_REQUEST,
                crowd(ALIVE, peers),
                GOSSIP,
                QUERY);
    }

    private static List<Move> manyKeys(int keys) {
        return List.of(
                crowd(ALIVE, 2),
                GOSSIP,
                new Move(Kind.UPDATES, 0, 0, keys),
                new Move(Kind.CLAIM, Move.SELF, SUSPECT, 0),
                GOSSIP,
                ticks(5));
    }

    private static List<Move> largeSettings(int size) {
        return List.of(
                Setting.FANOUT.is(size),
                Setting.INDIRECT_PROBES.is(size),
                Setting.MAX_PIGGYBACK.is(2),
                new Move(Kind.BOOTSTRAP, Move.CROWD, 0, size),
                crowd(ALIVE, size + 2),
                GOSSIP,
                new Move(Kind.TICKS, 0, 0, 2),
                UPDATE,
                new Move(Kind.LEAVE, 0, 0, 0));
    }

    /** Large messages drain the queue soon: a simple class takes many steps for each update that waits. */
    private static List<Move> aWholePass(int peers) {
        return List.of(
                Setting.MAX_PIGGYBACK.is(peers),
                crowd(ALIVE, peers),
                GOSSIP,
                SYNC_REQUEST,
                QUERY,
                ticks(2 * peers + 2),
                new Move(Kind.TICKS, 0, 0, 2));
    }

    private static List<Move> manyRequests(int requests) {
        return List.of(
                new Move(Kind.CLAIMS, 2, ALIVE, 3),
                GOSSIP,
                new Move(Kind.TICKS, 0, 0, 1),
                new Move(Kind.PING_REQS, 2, 3, requests),
                new Move(Kind.ACKS, 0, 0, 0),
                ticks(3));
    }

    private static Move crowd(int state, int peers) {
        return new Move(Kind.CLAIMS, Move.CROWD, state, peers);
    }

    private static Move ticks(int periods) {
        return new Move(Kind.TICKS, 0, 1, periods);
    }
}
