package gossipkit.tests.swim.harness;

import gossipkit.sim.Simulation;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.harness.Scenario.Harm;
import gossipkit.tests.swim.harness.WatchedCluster.ViewChange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The faults that each SWIM {@link Scenario} injects, and the state that the cluster must reach after each. */
final class ScenarioScripts {

    /** A member's own probes detect a crash in 23 s: 7 ticks until the Ping, one until the suspicion, and 15 s. */
    private static final int WAIT_SECONDS_MAX = 60;

    /** Longer than a suspicion, than dead members are remembered, and than several passes through the probe list. */
    static final int LONG_SECONDS = 22;

    /** With one update in each tick, four members need 27 s to pass on what they know of each other. */
    private static final Duration DRAIN_TIME = Duration.ofSeconds(32);

    /** The accuser pings its suspect again within 5 s, so the suspect refutes as soon as it wakes up. */
    private static final int SUSPECTED_SECONDS = 7;

    /** Shorter than dead members are remembered: a forgotten member would come back as a stranger. */
    private static final int RETURN_SECONDS = 15;

    private static final int QUIET_SECONDS = 4;
    private static final int SUSPICIONS_MAX = 2;

    /** The most messages per member and second. Code that never retires an update sends 4. */
    private static final int MESSAGE_RATE_MAX = 10;

    private final WatchedCluster watched;
    private final Cluster cluster;
    /** The highest node number, and so the cluster's size. Most faults hit this member. */
    private final int last;

    /** The members have ticked before they hear of each other, so their probe lists must take newcomers. */
    ScenarioScripts(WatchedCluster watched) {
        this.watched = watched;
        this.cluster = watched.cluster().runForSeconds(1);
        this.last = cluster.size();
    }

    WatchedCluster watched() {
        return watched;
    }

    void crashes() {
        cluster.introduceAll().runForSeconds(LONG_SECONDS);
        if (watched.belief(1, last).isEmpty()) {
            watched.recordOrThrow(Harm.MISSED_CRASH, id(last), belief(1, last) + ", so it cannot notice its crash");
        }
        crash(last);
        cluster.runForSeconds(2);
        watched.running()
                .forEach(
                        node -> cluster.tell(node, Peer.gossip(Peer.number(last).alive(0))));
        demandStillDead();

        // The accuser of node1 crashes too, so the others must end a suspicion that they have only heard of.
        watched.crash(1);
        tell(2, 3, Peer.number(1).suspect(0));
        tell(2, 4, Peer.number(1).suspect(0));
        crash(2);
        crash(1);

        // Now the sequence numbers pass 127, above which two equal Longs are not the same object.
        watched.await(WAIT_SECONDS_MAX, () -> unawareOf(last).isPresent());
        demandStillDead();
        settle();
        crash(4);
    }

    private void demandStillDead() {
        String story = " had crashed and was declared dead. Then late messages with its old claim arrived, and now ";
        demand(Harm.MISSED_CRASH, last, unawareOf(last).map(belief -> id(last) + story + belief));
    }

    /** Early in a pass, the probe list of node1 loses all members but one, whose crash node1 must notice alone. */
    void outage() {
        cluster.introduceAll().runForSeconds(1);
        for (int node = 3; node <= last; node++) {
            watched.crash(node);
        }
        cluster.tell(1, Peer.gossip(Peer.claims(Peer.numbers(3, last), MemberState.DEAD, 0)));
        for (int node = 2; node <= last; node++) {
            crash(node);
        }
    }

    /** Each probe across a cut has three relays, of which two get through. */
    void cuts() {
        cluster.introduceAll();
        watched.inject("node1 and node3 could reach node2 only through others", simulation -> {
            simulation.cut(1, 2);
            simulation.cut(3, 2);
        });
        demandFewSuspicions(
                LONG_SECONDS, "the messages of node1 and node3 to node2 were lost, but node4 and node5 could relay");
    }

    void demandFewSuspicions(int periods, String fault) {
        int before = watched.suspicions().size();
        cluster.runFor(watched.period().multipliedBy(periods));
        List<MemberId> all = watched.suspicions().stream().skip(before).toList();
        if (all.size() > SUSPICIONS_MAX) {
            watched.recordOrThrow(
                    Harm.FALSE_SUSPICIONS,
                    all.get(0),
                    fault + ". Running members were suspected "
                            + all.size() + " times in " + periods + " periods (a correct solution: 0; allowed: at most "
                            + SUSPICIONS_MAX + ")");
        }
    }

    /** The timer of one suspicion fires during the next. The last refutation reaches node1 only if it is passed on. */
    void pauses() {
        // The others hear only the refutation. If they ignore it, their later suspicions are too old to be refuted.
        cluster.introduceAll().tell(last, Peer.gossip(Peer.number(last).suspect(0)));
        cluster.runUntilQuiet(DRAIN_TIME);
        for (int pause = 1; pause <= 3; pause++) {
            watched.await(WAIT_SECONDS_MAX, () -> allBelieveAlive(last));
            pause();
        }
        watched.inject(
                id(last) + " had paused, and then could reach node1 only through others",
                simulation -> simulation.cut(last, 1));
        watched.await(LONG_SECONDS, () -> allBelieveAlive(last));
        cluster.act(Simulation::heal);
        settle();
    }

    /** Each suspicion is refuted in time, but the two together last longer than one may. */
    void lostRefutation() {
        cluster.introduceAll();
        suspectWhilePaused(0);
        cluster.act(simulation -> {
            simulation.cut(last, 1);
            simulation.cut(last, 2);
        });
        cluster.runFor(Duration.ofMillis(1)).act(Simulation::heal);
        suspectWhilePaused(1);
        cluster.runForSeconds(2);
    }

    private void suspectWhilePaused(long incarnation) {
        for (int node = 1; node < last; node++) {
            cluster.tell(
                    node,
                    Peer.gossip(new MemberUpdate(
                            id(last),
                            MemberState.SUSPECT,
                            incarnation,
                            Peer.number(last).address(),
                            Map.of())));
        }
        pauseFor(
                Duration.ofSeconds(SUSPECTED_SECONDS + 1),
                id(last) + " had only paused, for less than the suspicion timeout"
                        + (incarnation == 0 ? "" : ", twice; node1 and node2 had missed its first refutation"));
    }

    /** Restarts the last member twice. Before its first crash, the others know it at another address. */
    void restarts() {
        for (int node = 1; node < last; node++) {
            tell(
                    last,
                    node,
                    new MemberUpdate(
                            id(last),
                            MemberState.ALIVE,
                            0,
                            Peer.number(last).moved().address(),
                            Map.of()));
        }
        cluster.introduceAll();
        for (int contactNode = 1; contactNode <= 2; contactNode++) {
            crash(last);
            restart(contactNode);
        }
        settle();
    }

    void metadata() {
        cluster.introduceAll();
        cluster.act(simulation -> simulation.updateMetadata(last, "zone", "a"));
        for (String role : List.of("follower", "leader")) {
            cluster.act(simulation -> simulation.updateMetadata(last, "role", role))
                    .runForSeconds(2);
        }
        pause();
        settle();
        Map<String, String> known = cluster.ask(
                1,
                "metadata(" + id(last) + ")",
                member -> member.metadata(id(last)).orElse(Map.of()));
        if (!known.equals(Map.of("role", "leader", "zone", "a"))) {
            watched.recordOrThrow(
                    Harm.STALE_METADATA,
                    id(last),
                    id(last)
                            + " joined, set zone=a, role=follower and role=leader, and paused. But in the end, node1 has the metadata "
                            + new TreeMap<>(known) + " for it");
        }
        if (cluster.carriesNewsInNext(QUIET_SECONDS)) {
            watched.recordOrThrow(
                    Harm.NOISE,
                    id(last),
                    "nothing had happened for " + (LONG_SECONDS + QUIET_SECONDS)
                            + " s, but messages still carried old news");
        }
    }

    void leave() {
        cluster.introduceAll().runForSeconds(2);
        watched.inject(
                id(last) + " had called leave(), and its process still ran", simulation -> simulation.leave(last));
        cluster.runForSeconds(RETURN_SECONDS);
        watched.inject(
                id(last) + " had called leave(), and its process ended " + RETURN_SECONDS + " s later",
                simulation -> simulation.crash(last));
        watched.await(WAIT_SECONDS_MAX, () -> unawareOf(last).isEmpty());
        restart(1);
        settle();
    }

    /** Allows one Ping and one Ack per member and second, plus an Ack for a Ping sent before counting began. */
    void idle() {
        cluster.introduceAll().runForSeconds(LONG_SECONDS);
        demandQuiet(last * (2L * QUIET_SECONDS + 1));
    }

    private void tell(int from, int to, MemberUpdate claim) {
        cluster.act(simulation -> simulation.deliver(from, to, Peer.gossip(claim)));
    }

    void crash(int node) {
        watched.crash(node);
        watched.await(WAIT_SECONDS_MAX, () -> unawareOf(node).isEmpty());
        demand(
                Harm.MISSED_CRASH,
                node,
                unawareOf(node)
                        .map(belief -> id(node) + " crashed at least " + WAIT_SECONDS_MAX + " s ago, but " + belief));
        watched.demandApplicationsKnow(Harm.MISSED_CRASH, node);
    }

    void restart(int contactNode) {
        watched.restart(last);
        cluster.act(simulation -> simulation.join(last, contactNode));
        Supplier<Optional<Opinion>> anyMissing = () -> watched.running().stream()
                .filter(other -> other != last)
                .flatMap(other -> Stream.of(opinion(other, last), opinion(last, other)))
                .filter(opinion -> !opinion.isActive())
                .findFirst();
        watched.await(RETURN_SECONDS, () -> anyMissing.get().isEmpty());
        anyMissing
                .get()
                .ifPresent(missing -> watched.recordOrThrow(
                        Harm.EXCLUSION,
                        id(missing.about()),
                        id(last) + " restarted and joined again " + RETURN_SECONDS + " s ago, but "
                                + belief(missing.viewer(), missing.about())));
        watched.running().forEach(node -> watched.demandApplicationsKnow(Harm.EXCLUSION, node));
    }

    /** Pauses the last member until it is suspected, and then some more. Returns just before it wakes up. */
    private void pause() {
        String circumstances = "there were only pauses of " + id(last) + ", each shorter than the suspicion timeout";
        for (int tenths = 0; tenths < 10 * SUSPECTED_SECONDS && allBelieveAlive(last); tenths++) {
            pauseFor(Duration.ofMillis(100), circumstances);
        }
        pauseFor(Duration.ofSeconds(SUSPECTED_SECONDS), circumstances);
    }

    private void pauseFor(Duration time, String circumstances) {
        watched.inject(circumstances, simulation -> simulation.pause(last, time.plusMillis(1)));
        cluster.runFor(time);
    }

    void settle() {
        cluster.runForSeconds(LONG_SECONDS);
        demandQuiet((long) last * MESSAGE_RATE_MAX * QUIET_SECONDS);
    }

    private void demandQuiet(long messagesMax) {
        Optional<ViewChange> lastChange = watched.lastChange();
        long messages = watched.messages();
        cluster.runForSeconds(QUIET_SECONDS);
        long sent = watched.messages() - messages;
        int members = watched.running().size();
        String when = "nothing had happened for " + LONG_SECONDS + " s, but the " + members + " members still ";
        if (!watched.lastChange().equals(lastChange)) {
            ViewChange change = watched.lastChange().orElseThrow();
            watched.recordOrThrow(
                    Harm.NOISE,
                    change.about(),
                    when + "changed their views, or reported changes: at " + change.atMillis() + " ms, "
                            + change.words());
        } else if (sent > messagesMax) {
            watched.recordOrThrow(
                    Harm.NOISE,
                    id(watched.running().get(0)),
                    when + "sent " + sent + " messages in " + QUIET_SECONDS + " s (a correct solution: about "
                            + Duration.ofSeconds(2L * members * QUIET_SECONDS).dividedBy(watched.period())
                            + "; allowed: at most " + messagesMax + ")");
        }
    }

    private void demand(Harm harm, int node, Optional<String> wrong) {
        wrong.ifPresent(sentence -> watched.recordOrThrow(harm, id(node), sentence));
    }

    /** Describes the first running member that still believes {@code node} ALIVE or SUSPECT. */
    private Optional<String> unawareOf(int node) {
        return watched.running().stream()
                .filter(viewer -> viewer != node
                        && watched.belief(viewer, node).filter(Active::is).isPresent())
                .findFirst()
                .map(viewer -> belief(viewer, node));
    }

    boolean allBelieveAlive(int node) {
        return watched.running().stream()
                .filter(viewer -> viewer != node)
                .allMatch(viewer -> watched.belief(viewer, node).equals(Optional.of(MemberState.ALIVE)));
    }

    private Opinion opinion(int viewer, int about) {
        return new Opinion(
                viewer, about, watched.belief(viewer, about).filter(Active::is).isPresent());
    }

    private String belief(int viewer, int node) {
        return id(viewer)
                + watched.belief(viewer, node)
                        .map(state -> " believes " + id(node) + " " + state)
                        .orElse(" does not know " + id(node));
    }

    private static MemberId id(int node) {
        return Peer.number(node).id();
    }
}
