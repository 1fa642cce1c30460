package gossipkit.tests.protocol;

import gossipkit.net.Outgoing;
import gossipkit.sim.BudgetExhausted;
import gossipkit.sim.CausalChain;
import gossipkit.sim.Cluster;
import gossipkit.sim.Invariant;
import gossipkit.sim.SimulationSettings;
import gossipkit.sim.Step;
import gossipkit.tests.CheckStep;
import gossipkit.tests.Demands;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import gossipkit.tests.TracedRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Runs members of type {@code P} in a simulated {@link Cluster}, with virtual time, ticks, timers and faults. */
public final class SimulatedGroup<P> {

    private final Roles roles;
    private final Cluster<P> cluster;
    private final List<Consumer<Step<P>>> watchers = new ArrayList<>();
    private Function<BudgetExhausted, Optional<RuleBroken>> endlessRunFailure = exhausted -> Optional.empty();
    private long messages;

    /** @param network the size of the group, the faults of the network, and the budget of events */
    public SimulatedGroup(Protocol<P> protocol, SimulationSettings network, Roles roles) {
        this("group", protocol, network, roles);
    }

    /** @param streams a name that goes into the seeds of the members' random numbers, see {@link #ownStream} */
    public SimulatedGroup(String streams, Protocol<P> protocol, SimulationSettings network, Roles roles) {
        Protocol<P> members = protocol.withMaker(
                (self, random, clock) -> protocol.maker().make(self, ownStream(streams, random), clock));
        this.roles = roles;
        this.cluster = new Cluster<>(roles.applyTo(members), network, List.of(new Observer()));
        Subject.began(new TracedRun(cluster.trace(), protocol.words()));
    }

    /** A network without faults. Its seed depends on the grade's seed and on {@code sample}, which numbers the run. */
    public static SimulationSettings calm(int members, long sample) {
        return SimulationSettings.of(members, Subject.seedFor("group " + sample));
    }

    /**
     * Derives a separate random stream for a member. With the simulation's own stream, the member could predict which
     * messages will be lost, and what the others will choose.
     */
    public static RandomGenerator ownStream(String streams, RandomGenerator random) {
        return new SplittableRandom(Subject.seedFor("member of a " + streams + " " + random.nextLong()));
    }

    /** The watcher sees each call of an honest member from now on. It may throw {@link RuleBroken}. */
    public SimulatedGroup<P> watch(Consumer<Step<P>> watcher) {
        watchers.add(watcher);
        return this;
    }

    /** A run that exceeds its event budget breaks the rule. {@code expected} follows "expected" in the report. */
    public SimulatedGroup<P> blameEndlessRunOn(String rule, String expected) {
        endlessRunFailure = exhausted -> Optional.of(new RuleBroken(rule, expected, exhausted.getMessage()));
        return this;
    }

    /** Stops endless timers and exchanges early, before they use up the time of the other checks. */
    public SimulatedGroup<P> limitChains() {
        cluster.limitChains(CausalChain.Limits.of(cluster.size()));
        return this;
    }

    /** The cluster, for faults, calls and forged messages. To let time pass, use the methods of this class. */
    public Cluster<P> cluster() {
        return cluster;
    }

    /** Applies an action to the cluster. See {@link #blameEndlessRunOn} for a run that exceeds its budget. */
    public SimulatedGroup<P> act(Consumer<Cluster<P>> action) {
        try {
            action.accept(cluster);
            return this;
        } catch (BudgetExhausted exhausted) {
            throw endlessRunFailure.apply(exhausted).orElseThrow(() -> exhausted);
        }
    }

    /** Acts on the cluster, and returns the calls of honest members that this led to, in order. */
    public List<Step<P>> record(Consumer<Cluster<P>> action) {
        List<Step<P>> steps = new ArrayList<>();
        Consumer<Step<P>> recorder = steps::add;
        watchers.add(recorder);
        try {
            act(action);
        } finally {
            watchers.remove(recorder);
        }
        return steps;
    }

    public SimulatedGroup<P> runFor(Duration howLong) {
        return act(running -> running.runFor(howLong));
    }

    /** Runs until nothing was sent for {@code silence}, and returns true. Gives up soon after {@code limit}. */
    public boolean runUntilQuiet(Duration silence, Duration limit) {
        long end = cluster.nowMillis() + limit.toMillis();
        long before;
        do {
            before = messages;
            runFor(silence);
        } while (messages > before && cluster.nowMillis() < end);
        return messages == before;
    }

    public long messages() {
        return messages;
    }

    /** Demands that a call with a null argument throws {@link NullPointerException} (rule R1 of most labs). */
    public void demandRefused(int node, String text, Consumer<P> call) {
        List<Boolean> refused = new ArrayList<>();
        cluster.call(node, text, member -> {
            refused.add(Demands.refuses(() -> call.accept(member)));
            return List.of();
        });
        if (refused.contains(false)) {
            throw CheckStep.lastCall().blame(Demands.notRefused(text));
        }
    }

    private final class Observer implements Invariant<P> {

        @Override
        public String name() {
            return "rules";
        }

        @Override
        public Optional<String> brokenBy(Step<P> step) {
            for (Object action : step.actions()) {
                messages += action instanceof Outgoing ? 1 : 0;
            }
            if (!watchers.isEmpty() && roles.isHonest(Nodes.number(step.member()))) {
                watchers.forEach(watcher -> watcher.accept(step));
            }
            return Optional.empty();
        }
    }
}
