package gossipkit.tests.swim.harness;

import gossipkit.sim.Simulation;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.MemberState;
import gossipkit.tests.swim.harness.Scenario.Harm;
import java.time.Duration;

/** The scripts of the SLOW and FAST {@link Scenario}s. They have three members, so each probe has only one relay. */
final class ThreeMemberScripts {

    private static final int CUT_PERIODS = 22;

    private final ScenarioScripts steps;
    private final WatchedCluster watched;
    private final Cluster cluster;

    ThreeMemberScripts(ScenarioScripts steps) {
        this.steps = steps;
        this.watched = steps.watched();
        this.cluster = watched.cluster().introduceAll();
    }

    void refutationsAndCut() {
        suspectAll(0);
        suspectAll(1);
        watched.inject("node1 could reach node2 only through node3", simulation -> simulation.cut(1, 2));
        steps.demandFewSuspicions(CUT_PERIODS, "the messages of node1 to node2 were lost, but node3 could relay");
        cluster.act(Simulation::heal);
        demandApplicationsKnow();
    }

    /** Adds a crash and a restart. The restarted node3 then gets a late Ping from node2, which it never knew alive. */
    void refutationsCutCrashAndRestart() {
        refutationsAndCut();
        steps.settle();
        steps.crash(2);
        cluster.runFor(watched.period());
        steps.restart(1);
        cluster.act(simulation -> simulation.deliver(2, 3, Peer.number(2).ping(1)));
        cluster.runFor(watched.period());
    }

    /** On the slow network, an Ack is on its way when the suspicions begin, and arrives before the refutations. */
    private void suspectAll(int incarnation) {
        watched.awaitTick();
        cluster.runFor(Duration.ofMillis(400));
        Gossip suspicions = Peer.gossip(Peer.claims(Peer.numbers(1, 3), MemberState.SUSPECT, incarnation));
        watched.inject(
                "all members had been suspected, and could refute",
                simulation -> watched.running().forEach(node -> cluster.tell(node, suspicions)));
        cluster.runFor(Duration.ofMillis(250));
        demandApplicationsKnow();
        watched.await(
                ScenarioScripts.LONG_SECONDS, () -> watched.running().stream().allMatch(steps::allBelieveAlive));
    }

    private void demandApplicationsKnow() {
        watched.running().forEach(node -> watched.demandApplicationsKnow(Harm.FALSE_SUSPICIONS, node));
    }
}
