package gossipkit.tests.rumour.harness;

import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourAction.Deliver;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.rumour.Rumours;
import gossipkit.sim.BudgetExhausted;
import gossipkit.sim.Cluster;
import gossipkit.sim.Invariant;
import gossipkit.sim.SimulationSettings;
import gossipkit.sim.Step;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.Holdings;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A simulated group of members under test. */
public final class Group {

    private static final long EVENTS_MAX = 100_000;

    private final Cluster<Rumours> cluster;

    /**
     * @param network what rules the run
     * @param settings of the members
     * @param rules what to look at in each step; none if nothing
     */
    public Group(SimulationSettings network, RumourSettings settings, String... rules) {
        AskedRules asked = new AskedRules(Set.of(rules));
        RumourAdapter.Maker members = (same, random, clock) ->
                new WatchedMember(Subject.make(Rumours.class, same, apart(random), clock), same, clock, asked);
        List<Invariant<Rumours>> invariants = rules.length == 0 ? List.of() : List.of(new Judge());
        this.cluster = new Cluster<>(
                new RumourAdapter(members, settings, network.members(), false),
                network.withEventBudget(EVENTS_MAX),
                invariants);
        Subject.began(RumourWords.run(cluster.trace()));
    }

    /** A network without faults, with a seed out of the grade's and the sample's. */
    public static SimulationSettings calm(int members, long sampleSeed) {
        return SimulationSettings.of(members, Subject.seedFor("group " + sampleSeed));
    }

    /** From the simulation's own stream, a member could compute which messages will be lost. */
    private static RandomGenerator apart(RandomGenerator random) {
        return new SplittableRandom(Subject.seedFor("member of a group " + random.nextLong()));
    }

    /** Whether each step is as the rules want it. */
    private static final class Judge implements Invariant<Rumours> {

        @Override
        public String name() {
            return "rules";
        }

        /** Throws what the model finds: that says which rule is broken. */
        @Override
        public Optional<String> brokenBy(Step<Rumours> step) {
            try {
                ((WatchedMember) step.protocol()).judge(step.member(), new Actions(step.actions()));
                return Optional.empty();
            } catch (RuleBroken broken) {
                Holdings.offer(() -> ((WatchedMember) step.protocol()).holdings(step.member()));
                throw new RuleBroken(broken.rule(), broken.expected(), broken.found() + ", at " + step.member());
            }
        }
    }

    /** Verbs on the cluster, now. */
    public Group act(Consumer<Cluster<Rumours>> verbs) {
        try {
            verbs.accept(cluster);
            return this;
        } catch (BudgetExhausted endless) {
            throw new RuleBroken("H3", "a run of at most " + EVENTS_MAX + " events", endless.getMessage());
        }
    }

    /** The application of a member has news, now. */
    public Group publish(int member, Rumour rumour) {
        return act(running -> running.call(member, "publish(" + rumour + ")", one -> one.publish(rumour)));
    }

    /** So many ticks of each member. */
    public Group runFor(int ticks) {
        return act(running -> running.runFor(RumourAdapter.TICK.multipliedBy(ticks)));
    }

    /** Whether a member holds a rumour. */
    public boolean holds(int member, Rumour rumour) {
        Holdings.offer(() -> ((WatchedMember) cluster.node(member)).holdings(cluster.name(member)));
        return Guard.ids(cluster.name(member), "held()", cluster.node(member)::held)
                .contains(rumour.id());
    }

    /** How often the application of a member was told a rumour. */
    public long deliveries(int member, Rumour rumour) {
        return cluster.trace().events().stream()
                .filter(event -> event instanceof TraceEvent.Told told
                        && told.member().equals(cluster.name(member))
                        && told.action().equals(new Deliver(rumour)))
                .count();
    }

    /** How many Pushes the last ticks sent. Those that answer a Pull do not count. */
    public long pushesInTicks(int ticks) {
        long since =
                cluster.nowMillis() - RumourAdapter.TICK.multipliedBy(ticks).toMillis();
        boolean inTick = false;
        long pushes = 0;
        for (TraceEvent event : cluster.trace().events()) {
            if (!(event instanceof TraceEvent.Sent sent)) {
                inTick = event instanceof TraceEvent.Called;
            } else if (inTick && sent.atMillis() > since && sent.message() instanceof Push) {
                pushes++;
            }
        }
        return pushes;
    }
}
