package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandEqual;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.sim.ScheduleSearch;
import gossipkit.sim.SimulationSettings;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Change;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.Invariants;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import gossipkit.tests.swim.history.Scene;
import java.time.Duration;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Task 9: a member says goodbye, and stays gone. */
@Checks(value = "leave", builtIn = true)
public class LeaveChecks {

    private static final int TASK = 9;

    @Property(tries = 10)
    @Check(rules = "L1")
    void theGoodbyeIsAnnounced(@ForAll @IntRange(min = 2, max = 9) int other) {
        Scene.demandExplained(
                () -> demandGoodbye(other),
                () -> Scene.start().learns(List.of(Peer.number(other))).leave());
    }

    private static void demandGoodbye(int other) {
        SoloMember member = SoloMember.start().among(List.of(Peer.number(other)));
        Actions actions = member.leave();
        demandEqual(
                "L1.is-announced",
                "the receivers of Gossip from leave()",
                List.of("node" + other),
                actions.receivers(Gossip.class));
        boolean told = actions.claimsAbout(member.self()).stream().anyMatch(claim -> claim.state() == MemberState.LEFT);
        demand("L1.is-announced", told, "node1 LEFT in the Gossip from leave()", actions);
    }

    @Property(tries = 15)
    @Check(rules = "L1")
    void theGoodbyeHasAHigherIncarnation(@ForAll @IntRange(max = 3) int renewals) {
        Scene scene = Scene.start().learns(Peer.numbers(2, 4));
        for (int renewal = 0; renewal < renewals; renewal++) {
            scene.updateMetadata("key" + renewal, "value");
        }
        scene.leave();

        scene.expect(() -> assertThat(scene.held(scene.self()).incarnation())
                .as("the incarnation of node1 after leave()")
                .isEqualTo(renewals + 1L));
    }

    @Example
    @Check(rules = {"L1", "L2"})
    void afterTheGoodbyeNothingStarts() {
        Scene scene = Scene.start().learns(Peer.numbers(2, 5)).leave();
        Actions calls = scene.during(() -> scene.leave()
                .updateMetadata("role", "leader")
                .bootstrap(List.of(Peer.number(2).address())));
        Actions ticks = scene.during(() -> scene.ticks(4));

        scene.expect(
                "L1",
                () -> assertThat(calls.sends())
                        .as("the messages from calls after leave()")
                        .isEmpty());
        scene.expect(
                "L2",
                () -> assertThat(ticks.sends())
                        .as("the messages from ticks after leave()")
                        .isEmpty());
    }

    @Property(tries = 20)
    @Check(rules = "L2")
    void theGoodbyeIsDefended(
            @ForAll MemberState state, @ForAll @IntRange(min = -2, max = 4) int above, @ForAll boolean stranger) {
        Scene scene = Scene.start()
                .learns(Peer.numbers(2, 7))
                .updateMetadata("role", "leader")
                .leave();
        Peer from = Peer.number(stranger ? 9 : 2);
        // The goodbye has incarnation 2.
        scene.receive(from, Peer.gossip(scene.self().claim(state, 2L + above)));
        scene.receive(from, from.ping(1));

        scene.expect(() -> assertThat(scene.held(scene.self()).state())
                .as("the state of %s after a rumour about it", scene.self())
                .isEqualTo(MemberState.LEFT));
    }

    @Example
    @Check(rules = "L2")
    void openProbesAreDropped() {
        Scene scene = Scene.start().learns(Peer.numbers(2, 5)).ticks(1).leave();

        Actions later = scene.during(() -> scene.ticks(2));

        scene.expect(
                () -> assertThat(later.sends()).as("the messages after leave()").isEmpty());
        scene.expect(() -> assertThat(scene.others(MemberState.SUSPECT))
                .as("the suspects after leave()")
                .isEmpty());
    }

    @Property(tries = 3)
    @Check(rules = {"L1", "L2"})
    void everybodyKnowsWhoHasLeft(
            @ForAll @IntRange(min = 2, max = 6) int members,
            @ForAll @IntRange(max = 1000) int seed,
            @ForAll boolean switchedOff) {
        Cluster cluster = new Cluster(Cluster.talkative(members, seed));
        cluster.introduceAll().runFor(Duration.ofMillis(300)).act(running -> running.leave(1));
        cluster.runForSeconds(2);
        if (switchedOff) {
            cluster.act(running -> running.crash(1));
        }
        cluster.runForSeconds(20);
        List<MemberId> others = Peer.numbers(2, members).stream().map(Peer::id).toList();
        demandEqual(
                "L1.everybody-learns-of-it",
                "members that report node1 LEFT:",
                others,
                thatReport(cluster, MemberState.LEFT));
        demandEqual(
                "L2.is-not-suspected",
                "members that report node1 SUSPECT:",
                List.of(),
                thatReport(cluster, MemberState.SUSPECT));
    }

    /** The members that have reported that node1 is now in that state. */
    private static List<MemberId> thatReport(Cluster cluster, MemberState state) {
        return cluster.changesTo(state).stream()
                .filter(change -> change.about().equals(Peer.number(1).id()))
                .map(Change::member)
                .distinct()
                .sorted()
                .toList();
    }

    /** A member refutes a rumour and leaves soon after, while the others probe it. */
    @Example
    @Check(rules = {"L1", "L2"})
    void everyOrderEndsInTheGoodbye() {
        SimulationSettings settings = Cluster.talkative(3, 0);
        new ScheduleSearch(Cluster.SHORT_SEARCH_EVENTS, 0).explore(schedule -> {
            Cluster cluster = new Cluster(
                    schedule, settings, Invariants.noReturnAfterLeaving(), Invariants.onlyGreaterClaimsWin());
            cluster.introduceAll().act(running -> {
                running.deliver(1, 3, Peer.gossip(Peer.number(3).suspect(0)));
                running.at(Duration.ofMillis(500), () -> running.leave(3));
            });
            cluster.runForSeconds(1);
            demand(
                    "L1.everybody-learns-of-it",
                    !cluster.changesTo(MemberState.LEFT).isEmpty(),
                    "a MembershipChange of node3 to LEFT at another member",
                    "none");
        });
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"P8", "L1", "L2"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(TASK, history);
    }
}
