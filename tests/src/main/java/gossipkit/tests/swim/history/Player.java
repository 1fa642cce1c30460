package gossipkit.tests.swim.history;

import gossipkit.net.Address;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberState;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Plays the moves of a history. */
final class Player {

    /** Selects a wait that ends half a probeTimeout before the next tick. */
    static final int SHORTLY_BEFORE_TICK = 5;

    private static final List<String> KEYS = List.of("role", "zone", "", "Role", "a=b, c");
    private static final List<String> VALUES = List.of("a", "b", "", " A ", Claims.BULK);
    private static final Duration MILLISECOND = Duration.ofMillis(1);

    private final WatchedMember watched;
    private final Peers peers;
    private final Queries queries;

    Player(Setup setup, SoloMember member, Referee referee) {
        watched = new WatchedMember(member, setup.isTickFirst(), referee);
        peers = new Peers(setup, watched);
        queries = new Queries(watched, referee);
    }

    void play(List<Move> history) {
        watched.stall(Duration.ZERO);
        history.forEach(this::play);
    }

    private void play(Move move) {
        switch (move.kind()) {
            case SETTING -> {
                // It holds from birth on.
            }
            case CLAIM -> peers.claim(move.who(), state(move), move.number());
            case CLAIMS -> repeat(move, index -> peers.claim(move.who() + index, state(move), 0));
            case EARLIER_LIFE -> peers.claimEarlierLife(move.who(), state(move), move.number());
            case GOSSIP, SYNC, SYNC_REQUEST, PING, PING_REQ, PING_REQ_FROM_ELSEWHERE, PING_REQS, ACK, ACKS, DUPLICATE ->
                deliver(move);
            case TICKS, DRAIN, WAIT, STALL, STALE_TIMER -> passTime(move);
            default -> call(move);
        }
    }

    private void deliver(Move move) {
        Peer sender = peers.peer(move.who());
        Address from = (move.what() == 1 ? sender.moved() : sender).address();
        switch (move.kind()) {
            case GOSSIP -> peers.send(from, Peer.gossip(peers.takeClaims()));
            case SYNC -> peers.send(from, Peer.sync(peers.takeClaims()));
            case SYNC_REQUEST -> peers.send(from, sender.syncRequest(peers.takeClaims()));
            case PING -> peers.send(from, sender.ping(peers.seq(move.number()), peers.takeClaims()));
            case PING_REQ -> peers.request(sender, peers.peer(move.what()), peers.seq(move.number()));
            case PING_REQ_FROM_ELSEWHERE ->
                peers.request(sender.moved(), peers.peer(move.what()), peers.seq(move.number()));
            case PING_REQS -> repeat(move, seq -> peers.request(sender, peers.peer(move.what()), seq));
            case ACK -> peers.acknowledge(move.what(), move.who(), move.number());
            case ACKS -> peers.acknowledgeAll();
            default -> peers.sendAgain();
        }
    }

    private void passTime(Move move) {
        GossipConfig config = watched.member().config();
        switch (move.kind()) {
            case TICKS -> repeat(move, tick -> peers.tick(move.what() == 1));
            case DRAIN -> peers.drain(move.number());
            case WAIT -> watched.await(time(move.number(), config));
            case STALL -> watched.stall(Duration.ofMillis(config.probeInterval().toMillis() * move.number() / 2));
            default -> watched.fireStale(staleName(move));
        }
    }

    private Duration time(int choice, GossipConfig config) {
        return switch (choice) {
            case 0 -> config.probeTimeout();
            case 1 -> MILLISECOND;
            case 2 -> config.probeTimeout().minus(MILLISECOND);
            case 3 -> watched.untilNextTick().minus(MILLISECOND);
            case SHORTLY_BEFORE_TICK ->
                watched.untilNextTick().minus(config.probeTimeout().dividedBy(2).truncatedTo(ChronoUnit.MILLIS));
            default -> config.probeInterval();
        };
    }

    /**
     * A name that has fired; its first word, alone or with an end that is no number; the empty name; or that of a running
     * timer with another beginning or end.
     */
    private String staleName(Move move) {
        List<String> fired = watched.firedTimers();
        String name = fired.isEmpty() ? "timer" : fired.get(Math.max(0, fired.size() - 1 - move.what()));
        String word = name.replaceFirst("(?s)(\\P{Alpha}).*", "$1");
        String running = watched.member().timers().nextName().orElse(name);
        return List.of(name, word, word + "?", "", "?" + running, running + "?").get(move.number());
    }

    private void call(Move move) {
        switch (move.kind()) {
            case UPDATE -> watched.updateMetadata(KEYS.get(move.what()), VALUES.get(move.number()));
            case UPDATES -> repeat(move, key -> watched.updateMetadata("key" + key, "a"));
            case BOOTSTRAP -> watched.bootstrap(seeds(move));
            case LEAVE -> watched.leave();
            case QUERY -> queries.ask(peers.peer(move.who()));
            default -> queries.passNull(move.number(), Peer.gossip(peers.takeClaims()));
        }
    }

    private List<Address> seeds(Move move) {
        List<Address> seeds = new ArrayList<>();
        repeat(move, index -> seeds.add(peers.peer(move.who() + index).address()));
        if (move.what() == 1) {
            seeds.addAll(List.copyOf(seeds));
        }
        return seeds;
    }

    private static MemberState state(Move move) {
        return MemberState.values()[move.what()];
    }

    private static void repeat(Move move, IntConsumer step) {
        IntStream.range(0, move.number()).forEach(step);
    }
}
