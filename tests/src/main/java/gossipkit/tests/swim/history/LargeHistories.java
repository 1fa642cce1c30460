package gossipkit.tests.swim.history;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.DEAD;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.history.Incarnation.ONE_HIGHER;
import static gossipkit.tests.swim.history.Incarnation.SAME;
import static gossipkit.tests.swim.history.Move.CROWD;
import static gossipkit.tests.swim.history.Move.REQUESTER;
import static gossipkit.tests.swim.history.Move.SELF;
import static gossipkit.tests.swim.history.Sender.from;

import gossipkit.swim.MemberState;
import gossipkit.tests.Awkward;
import gossipkit.tests.swim.history.Claiming.Claim;
import gossipkit.tests.swim.history.Claiming.ClaimMany;
import gossipkit.tests.swim.history.Delivery.AllAcks;
import gossipkit.tests.swim.history.Delivery.Ping;
import gossipkit.tests.swim.history.Delivery.PingReqs;
import gossipkit.tests.swim.history.Delivery.Renewals;
import gossipkit.tests.swim.history.Delivery.SyncRequest;
import gossipkit.tests.swim.history.HostCall.Bootstrap;
import gossipkit.tests.swim.history.HostCall.Key;
import gossipkit.tests.swim.history.HostCall.Leave;
import gossipkit.tests.swim.history.HostCall.Query;
import gossipkit.tests.swim.history.HostCall.Update;
import gossipkit.tests.swim.history.HostCall.Updates;
import gossipkit.tests.swim.history.HostCall.Value;
import gossipkit.tests.swim.history.Setting.Name;
import gossipkit.tests.swim.history.Timing.Drain;
import gossipkit.tests.swim.history.Timing.Stall;
import gossipkit.tests.swim.history.Timing.Ticks;
import java.util.ArrayList;
import java.util.List;

/** Fixed SWIM histories that each make one thing large: the cluster, the news, the open requests or the metadata. */
final class LargeHistories {

    private static final Move GOSSIP = Delivery.gossip();
    private static final Move QUERY = new Query(CROWD);
    private static final Move SYNC_REQUEST = new SyncRequest(from(2));
    private static final Move UPDATE = new Update(Key.ROLE, Value.A);

    static final List<List<Move>> ALL = List.of(
            awkwardPeers(),
            lineBreaks(),
            manyRenewals(Awkward.MANY),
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

    /** Peers with awkward names come as seed addresses for bootstrap, and then as members. */
    private static List<Move> awkwardPeers() {
        int peers = REQUESTER - 2;
        return List.of(
                Name.NAMES.is(0),
                Name.FANOUT.is(peers),
                new Bootstrap(2, true, peers),
                new ClaimMany(2, peers, ALIVE),
                GOSSIP,
                UPDATE,
                Ticks.answered(peers),
                QUERY);
    }

    /** Peers with line breaks in their names are probed and die: code may put their names into timer names. */
    private static List<Move> lineBreaks() {
        return List.of(Name.LINE_BREAKS.is(1), new ClaimMany(2, 3, ALIVE), GOSSIP, Ticks.unanswered(4), new Stall(20));
    }

    /** The whole queue fits into one message, so code may drop replaced claims as late as its next send. */
    private static List<Move> manyRenewals(int claims) {
        return List.of(new ClaimMany(2, 3, ALIVE), GOSSIP, new Renewals(2, claims));
    }

    /** Large metadata: first another member's, then the member's own. */
    private static List<Move> bulkyMetadata() {
        return List.of(
                new Claim(2, ALIVE, Incarnation.BULKY),
                new Claim(3, ALIVE, SAME),
                GOSSIP,
                Ticks.answered(5),
                new Update(Key.ROLE, Value.BULK),
                Ticks.answered(2),
                SYNC_REQUEST);
    }

    /** Each Ack has room for the refutation only. The suspicion that it leaves out must not count as sent. */
    private static List<Move> manyRefutations(int times) {
        List<Move> moves = new ArrayList<>(List.of(
                Name.MAX_PIGGYBACK.is(1),
                Name.SUSPICION_MULTIPLIER.is(40),
                new ClaimMany(3, 4, ALIVE),
                new Claim(2, SUSPECT, SAME)));
        for (int time = 0; time < times; time++) {
            moves.addAll(List.of(new Claim(SELF, SUSPECT, SAME), new Ping(from(2), Seq.USUAL)));
        }
        moves.add(new Drain(30));
        return moves;
    }

    /** Most members are suspects, so code that looks for relays in a random sample finds too few. */
    private static List<Move> fewAreAlive(int suspects) {
        return List.of(
                Name.SUSPICION_MULTIPLIER.is(40),
                new ClaimMany(2, 4, ALIVE),
                crowd(SUSPECT, suspects),
                GOSSIP,
                Ticks.unanswered(3));
    }

    /** The timer of the first suspicion must outlive many later ones. Those concern one peer, to keep views small. */
    private static List<Move> manySuspicions(int timers) {
        List<Move> moves = new ArrayList<>(List.of(new Claim(2, SUSPECT, SAME)));
        for (int timer = 0; timer < timers; timer++) {
            moves.addAll(List.of(new Claim(3, SUSPECT, ONE_HIGHER), GOSSIP));
        }
        moves.add(new Stall(20));
        return moves;
    }

    private static List<Move> allNewsIsSent(int peers) {
        return List.of(crowd(ALIVE, peers), GOSSIP, UPDATE, Ticks.answered(2 * peers + 2), QUERY);
    }

    /** Many peers die, return and die again. Four peers stay alive, so that the member can pass on the news. */
    private static List<Move> everybodyDies(int peers) {
        return List.of(
                Name.SUSPICION_MULTIPLIER.is(1),
                Name.RETENTION_TENTHS.is(40),
                Name.MAX_PIGGYBACK.is(peers),
                new ClaimMany(2, 4, ALIVE),
                crowd(SUSPECT, peers),
                GOSSIP,
                Ticks.answered(7),
                SYNC_REQUEST,
                crowd(ALIVE, peers),
                GOSSIP,
                Ticks.answered(5),
                crowd(DEAD, peers),
                GOSSIP,
                SYNC_REQUEST,
                crowd(ALIVE, peers),
                GOSSIP,
                QUERY);
    }

    private static List<Move> manyKeys(int keys) {
        return List.of(
                crowd(ALIVE, 2), GOSSIP, new Updates(keys), new Claim(SELF, SUSPECT, SAME), GOSSIP, Ticks.answered(5));
    }

    private static List<Move> largeSettings(int size) {
        return List.of(
                Name.FANOUT.is(size),
                Name.INDIRECT_PROBES.is(size),
                Name.MAX_PIGGYBACK.is(2),
                new Bootstrap(CROWD, false, size),
                crowd(ALIVE, size + 2),
                GOSSIP,
                Ticks.unanswered(2),
                UPDATE,
                new Leave());
    }

    /** Probes every peer. Large messages drain the queue soon, since simple code is slow while updates wait. */
    private static List<Move> aWholePass(int peers) {
        return List.of(
                Name.MAX_PIGGYBACK.is(peers),
                crowd(ALIVE, peers),
                GOSSIP,
                SYNC_REQUEST,
                QUERY,
                Ticks.answered(2 * peers + 2),
                Ticks.unanswered(2));
    }

    /** Many PingReqs whose Acks come in time, and then some whose Acks come too late. */
    private static List<Move> manyRequests(int requests) {
        return List.of(
                new ClaimMany(2, 3, ALIVE),
                GOSSIP,
                Ticks.unanswered(1),
                new PingReqs(2, 3, requests),
                new AllAcks(),
                new PingReqs(2, 3, Awkward.SIZES.get(1)),
                Ticks.answered(3),
                new AllAcks());
    }

    /** One message reports many unknown peers as DEAD. */
    private static List<Move> manyTombstones(int peers) {
        return List.of(
                Name.RETENTION_TENTHS.is(15),
                new ClaimMany(2, 3, ALIVE),
                crowd(DEAD, peers),
                GOSSIP,
                Ticks.answered(2),
                SYNC_REQUEST,
                Ticks.answered(1),
                QUERY);
    }

    /**
     * The peers arrive in batches, and no message takes updates from the full queue: simple code that counts its view
     * for each update would exceed the step limit.
     */
    private static List<Move> aHugeView(int peers) {
        List<Move> moves = new ArrayList<>();
        for (int first = 0; first < peers; first += Awkward.MANY) {
            moves.add(new ClaimMany(CROWD + first, Math.min(Awkward.MANY, peers - first), ALIVE));
            moves.add(GOSSIP);
        }
        moves.addAll(List.of(crowd(SUSPECT, 1), GOSSIP, QUERY, SYNC_REQUEST));
        return moves;
    }

    private static Move crowd(MemberState state, int peers) {
        return new ClaimMany(CROWD, peers, state);
    }
}
