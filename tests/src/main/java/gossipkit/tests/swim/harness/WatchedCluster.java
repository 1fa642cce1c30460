package gossipkit.tests.swim.harness;

import gossipkit.sim.Simulation;
import gossipkit.sim.SimulationSettings;
import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.CheckStep;
import gossipkit.tests.GuaranteeBroken;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.harness.Scenario.Harm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The SWIM cluster of a {@link Scenario}. After each call of a member, it compares its view with who really runs. */
final class WatchedCluster {

    /** A correct solution sends less than a fifth of this in any scenario. */
    private static final int MESSAGES_MAX = 15_000;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final Harm judged;
    private final Set<Harm> found = EnumSet.noneOf(Harm.class);
    private final Cluster cluster;
    private final GossipConfig config;
    private final Map<MemberId, Map<MemberId, MemberUpdate>> views = new TreeMap<>();
    private final Map<MemberId, Map<MemberId, MemberState>> reported = new TreeMap<>();
    private final Set<MemberId> crashed = new TreeSet<>();
    private final Set<MemberId> left = new TreeSet<>();
    private final List<MemberId> suspicions = new ArrayList<>();
    private String circumstances = "no message was lost";
    private long messages;
    private Optional<ViewChange> lastChange = Optional.empty();
    private long ticks;

    /** A reported change, or a change in the entry of an ALIVE or SUSPECT member. */
    record ViewChange(long atMillis, MemberId about, String words) {}

    /** @param judged the harm that ends the run with a {@link GuaranteeBroken}; the others are only noted */
    WatchedCluster(SimulationSettings settings, Harm judged) {
        this.judged = judged;
        this.config = Simulation.configOf(settings);
        this.cluster = new Cluster(settings, Invariants.watching(this::watch));
    }

    private void watch(SwimStep step) {
        Map<MemberId, MemberUpdate> before = views.getOrDefault(step.member(), Map.of());
        Map<MemberId, MemberUpdate> after = new TreeMap<>();
        step.protocol().allMembers().forEach(member -> after.put(member.id(), member.toUpdate()));
        views.put(step.member(), after);
        ticks += step.isTick() ? 1 : 0;
        if (step.isLeave()) {
            left.add(step.member());
        }
        before.forEach((id, claim) -> compare(step, claim, Optional.ofNullable(after.get(id))));

        Actions actions = new Actions(step.actions());
        for (MembershipChange change : actions.changes()) {
            // Until task 8 drops old claims, members that have forgotten a dead one keep hearing of it from each other.
            if (change.oldState().isPresent() || Active.is(change.newState())) {
                noteChange(step, change.member(), "reported " + change.member() + " as " + change.newState());
            }
            reported.computeIfAbsent(step.member(), any -> new TreeMap<>()).put(change.member(), change.newState());
            if (change.oldState().filter(Active::is).isPresent() && !Active.is(change.newState())) {
                watchRemoval(step, change.member(), Optional.of(change.newState()));
            }
        }
        messages += actions.sends().size();
        if (messages > MESSAGES_MAX) {
            String flood = cluster.size() + " members sent more than " + MESSAGES_MAX + " messages in "
                    + step.atMillis() + " ms";
            recordOrThrow(Harm.NOISE, step.member(), flood);
            throw new RuleBroken("G6.no-flood", "a few messages for each member and period", flood);
        }
    }

    private void compare(SwimStep step, MemberUpdate before, Optional<MemberUpdate> after) {
        if (!Active.is(before.state()) || after.equals(Optional.of(before))) {
            return;
        }
        noteChange(
                step,
                before.id(),
                after.map(claim -> "stored " + Wording.of(claim)).orElse("dropped " + before.id()));
        Optional<MemberState> state = after.map(MemberUpdate::state);
        if (state.filter(Active::is).isEmpty()) {
            watchRemoval(step, before.id(), state);
        } else if (state.get() == MemberState.SUSPECT && !step.isMessage()) {
            suspicions.add(before.id());
        }
    }

    private void noteChange(SwimStep step, MemberId about, String action) {
        lastChange = Optional.of(new ViewChange(step.atMillis(), about, step.member() + " " + action));
    }

    /** What a member believes after it has left is unspecified. */
    private void watchRemoval(SwimStep step, MemberId removed, Optional<MemberState> state) {
        boolean hasLeft = left.contains(removed) && !state.equals(Optional.of(MemberState.DEAD));
        if (!crashed.contains(removed) && !hasLeft && !left.contains(step.member())) {
            String action = state.map(now -> "declared " + removed + " " + now)
                    .orElse("dropped " + removed + " from its view as if it were dead");
            CheckStep.lastCall()
                    .judge(() -> recordOrThrow(
                            Harm.FALSE_DEATH,
                            removed,
                            "at " + step.atMillis() + " ms, " + step.member() + " " + action + ", but " + removed
                                    + " was running at that time; " + circumstances));
        }
    }

    void recordOrThrow(Harm harm, MemberId about, String sentence) {
        if (harm == judged) {
            String settings = config.equals(Scenario.CONFIG)
                    ? ""
                    : ". In this run, probeInterval is " + period().toMillis() + " ms, probeTimeout "
                            + config.probeTimeout().toMillis() + " ms, and indirectProbes " + config.indirectProbes();
            throw new GuaranteeBroken(sentence + settings, about.value());
        }
        found.add(harm);
    }

    /** An application sees a member through reported changes and queries, so these must agree with each view. */
    void demandApplicationsKnow(Harm harm, int node) {
        MemberId id = Peer.number(node).id();
        for (int viewer : running()) {
            belief(viewer, node)
                    .filter(state -> viewer != node && state != MemberState.SUSPECT)
                    .ifPresent(state -> contradiction(viewer, id, state)
                            .ifPresent(words -> recordOrThrow(
                                    harm,
                                    id,
                                    Peer.number(viewer) + " believes " + id + " " + state + ", but " + words)));
        }
    }

    private Optional<String> contradiction(int viewer, MemberId id, MemberState state) {
        if (reported.getOrDefault(Peer.number(viewer).id(), Map.of()).get(id) != state) {
            return Optional.of("it has not reported the last change to that state with a MembershipChange");
        }
        boolean alive = state == MemberState.ALIVE;
        if (cluster.ask(viewer, "isAlive(" + id + ")", member -> member.isAlive(id)) != alive) {
            return Optional.of("its isAlive() returns " + !alive);
        }
        boolean listed = cluster.ask(viewer, "aliveMembers()", member -> List.copyOf(member.aliveMembers())).stream()
                .anyMatch(member -> member.id().equals(id));
        return listed == alive
                ? Optional.empty()
                : Optional.of("its aliveMembers() " + (listed ? "has" : "lacks") + " that member");
    }

    Duration period() {
        return config.probeInterval();
    }

    Set<Harm> found() {
        return found;
    }

    Cluster cluster() {
        return cluster;
    }

    /** Injects a fault. If a running member is later declared dead, the failure message quotes {@code words}. */
    void inject(String words, Consumer<Simulation> fault) {
        circumstances = words;
        cluster.act(fault);
    }

    void crash(int node) {
        crashed.add(Peer.number(node).id());
        cluster.act(simulation -> simulation.crash(node));
    }

    void restart(int node) {
        MemberId id = Peer.number(node).id();
        crashed.remove(id);
        left.remove(id);
        views.remove(id);
        reported.remove(id);
        inject(id + " had restarted", simulation -> simulation.restart(node));
    }

    void await(int secondsMax, BooleanSupplier condition) {
        long polls = Duration.ofSeconds(secondsMax).dividedBy(POLL_INTERVAL);
        for (long poll = 0; poll < polls && !condition.getAsBoolean(); poll++) {
            cluster.runFor(POLL_INTERVAL);
        }
    }

    /** Returns at most a tenth of a second after the next tick of any member. */
    void awaitTick() {
        long before = ticks;
        await(ScenarioScripts.LONG_SECONDS, () -> ticks > before);
    }

    /** The numbers of the members that have not crashed. */
    List<Integer> running() {
        return IntStream.rangeClosed(1, cluster.size())
                .filter(node -> !crashed.contains(Peer.number(node).id()))
                .boxed()
                .toList();
    }

    /** What one member believed of another after its last call. */
    Optional<MemberState> belief(int viewer, int about) {
        return Optional.ofNullable(views.getOrDefault(Peer.number(viewer).id(), Map.of())
                        .get(Peer.number(about).id()))
                .map(MemberUpdate::state);
    }

    /** The target of each suspicion that a member's own probe raised. Suspicions learned by gossip do not count. */
    List<MemberId> suspicions() {
        return suspicions;
    }

    long messages() {
        return messages;
    }

    Optional<ViewChange> lastChange() {
        return lastChange;
    }
}
