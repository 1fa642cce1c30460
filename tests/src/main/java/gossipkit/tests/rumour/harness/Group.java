package gossipkit.tests.rumour.harness;

import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourAction.Deliver;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.rumour.Rumours;
import gossipkit.sim.Cluster;
import gossipkit.sim.SimulationSettings;
import gossipkit.sim.Step;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.CheckStep;
import gossipkit.tests.Holdings;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.protocol.Roles;
import gossipkit.tests.protocol.SimulatedGroup;
import java.util.function.Consumer;

/** A simulated group of members under test. */
public final class Group {

    private static final long EVENTS_MAX = 100_000;

    private final SimulatedGroup<Rumours> group;
    private final Cluster<Rumours> cluster;

    /**
     * @param network what rules the run
     * @param settings of the members
     * @param rules what to look at in each step; none if nothing
     */
    public Group(SimulationSettings network, RumourSettings settings, String... rules) {
        this.group = new SimulatedGroup<>(
                        WatchedMember.protocol(settings, network.members(), rules),
                        network.withEventBudget(EVENTS_MAX),
                        Roles.honest())
                .blameEndlessRunOn("H3.messages-come-to-an-end", "messages that come to an end")
                .limitChains();
        this.cluster = group.cluster();
        if (rules.length > 0) {
            group.watch(Group::judge);
        }
    }

    /** A network without faults, with a seed out of the grade's and the sample's. */
    public static SimulationSettings calm(int members, long sampleSeed) {
        return SimulatedGroup.calm(members, sampleSeed);
    }

    private static void judge(Step<Rumours> step) {
        WatchedMember member = (WatchedMember) step.protocol();
        try {
            member.judge(step.member(), new Actions(step.actions()));
        } catch (RuleBroken broken) {
            Holdings.offer(() -> member.holdings(step.member()));
            throw CheckStep.lastCall()
                    .blame(new RuleBroken(
                            broken.clause(), broken.expected(), broken.found() + ", at " + step.member()));
        }
    }

    /** Verbs on the cluster, now. */
    public Group act(Consumer<Cluster<Rumours>> verbs) {
        group.act(verbs);
        return this;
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
        return WatchedMember.ids(cluster.name(member), "held()", cluster.node(member)::held)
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
