package gossipkit.tests.swim.history;

import gossipkit.swim.MemberState;
import gossipkit.tests.Awkward;
import gossipkit.tests.swim.history.Move.Kind;
import gossipkit.tests.swim.history.Setup.Setting;
import java.util.ArrayList;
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
            awkwardPeers(),
            bulkyMetadata(),
            manyRefutations(12),
            allNewsIsSent(Awkward.SIZES.get(0)),
            everybodyDies(Awkward.SIZES.get(1)),
            manyKeys(Awkward.SIZES.get(2)),
            largeSettings(Awkward.SIZES.get(1)),
            everybodyDies(Awkward.SIZES.get(3)),
            aWholePass(Awkward.SIZES.get(2)),
            fewAreAlive(Awkward.SIZES.get(2)),
            manyRequests(Awkward.SIZES.get(4)),
            manySuspicions(Awkward.SIZES.get(4)),
            manyTombstones(Awkward.SIZES.get(4)),
            aHugeView(Awkward.SIZES.get(4)));

    private LargeHistories() {}

    /** As seeds, and then as members. */
    private static List<Move> awkwardPeers() {
        int peers = Move.REQUESTER - 2;
        return List.of(
                Setting.NAMES.is(0),
                Setting.FANOUT.is(peers),
                new Move(Kind.BOOTSTRAP, 2, 1, peers),
                new Move(Kind.CLAIMS, 2, ALIVE, peers),
                GOSSIP,
                UPDATE,
                ticks(peers),
                QUERY);
    }

    /** First another member's, then its own. */
    private static List<Move> bulkyMetadata() {
        return List.of(
                new Move(Kind.CLAIM, 2, ALIVE, Claims.BULKY),
                new Move(Kind.CLAIM, 3, ALIVE, 0),
                GOSSIP,
                ticks(5),
                new Move(Kind.UPDATE, 0, 0, 4),
                ticks(2),
                SYNC_REQUEST);
    }

    /** Each Ack has room for the refutation only. The suspicion that it leaves out must not count as sent. */
    private static List<Move> manyRefutations(int times) {
        List<Move> moves = new ArrayList<>(List.of(
                Setting.MAX_PIGGYBACK.is(1),
                Setting.SUSPICION_MULTIPLIER.is(40),
                new Move(Kind.CLAIMS, 3, ALIVE, 4),
                new Move(Kind.CLAIM, 2, SUSPECT, 0)));
        for (int time = 0; time < times; time++) {
            moves.addAll(List.of(new Move(Kind.CLAIM, Move.SELF, SUSPECT, 0), new Move(Kind.PING, 2, 0, 0)));
        }
        moves.add(new Move(Kind.DRAIN, 0, 0, 30));
        return moves;
    }

    /** Whoever looks for relays among a random sample of the members finds too few. */
    private static List<Move> fewAreAlive(int suspects) {
        return List.of(
                Setting.SUSPICION_MULTIPLIER.is(40),
                new Move(Kind.CLAIMS, 2, ALIVE, 4),
                crowd(SUSPECT, suspects),
                GOSSIP,
                new Move(Kind.TICKS, 0, 0, 3));
    }

    /** The timer of the first suspicion must survive those of all others. They are of one member, to keep views small. */
    private static List<Move> manySuspicions(int timers) {
        List<Move> moves = new ArrayList<>(List.of(new Move(Kind.CLAIM, 2, SUSPECT, 0)));
        for (int timer = 0; timer < timers; timer++) {
            moves.addAll(List.of(new Move(Kind.CLAIM, 3, SUSPECT, 1), GOSSIP));
        }
        moves.add(new Move(Kind.STALL, 0, 0, 20));
        return moves;
    }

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

    /** All are answered in time; then some more are answered too late. */
    private static List<Move> manyRequests(int requests) {
        return List.of(
                new Move(Kind.CLAIMS, 2, ALIVE, 3),
                GOSSIP,
                new Move(Kind.TICKS, 0, 0, 1),
                new Move(Kind.PING_REQS, 2, 3, requests),
                new Move(Kind.ACKS, 0, 0, 0),
                new Move(Kind.PING_REQS, 2, 3, Awkward.SIZES.get(1)),
                ticks(3),
                new Move(Kind.ACKS, 0, 0, 0));
    }

    /** One message brings them all. */
    private static List<Move> manyTombstones(int peers) {
        return List.of(
                Setting.RETENTION_TENTHS.is(15),
                new Move(Kind.CLAIMS, 2, ALIVE, 3),
                crowd(DEAD, peers),
                GOSSIP,
                ticks(2),
                SYNC_REQUEST,
                ticks(1),
                QUERY);
    }

    /**
     * They come in parts, and no message takes from the queue while all of them are in it: a simple class that counts its
     * view for each update would take too many steps in one call.
     */
    private static List<Move> aHugeView(int peers) {
        List<Move> moves = new ArrayList<>();
        for (int first = 0; first < peers; first += Awkward.MANY) {
            moves.add(new Move(Kind.CLAIMS, Move.CROWD + first, ALIVE, Math.min(Awkward.MANY, peers - first)));
            moves.add(GOSSIP);
        }
        moves.addAll(List.of(crowd(SUSPECT, 1), GOSSIP, QUERY, SYNC_REQUEST));
        return moves;
    }

    private static Move crowd(int state, int peers) {
        return new Move(Kind.CLAIMS, Move.CROWD, state, peers);
    }

    private static Move ticks(int periods) {
        return new Move(Kind.TICKS, 0, 1, periods);
    }
}
