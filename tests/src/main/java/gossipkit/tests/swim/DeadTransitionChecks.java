package gossipkit.tests.swim;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.sim.ScheduleSearch;
import gossipkit.sim.SimulationSettings;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Claim;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.Invariants;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Tasks;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import gossipkit.tests.swim.history.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.StringLength;

/** Task 7: a suspicion that nobody refutes ends in death; the dead are remembered for a while. */
@Checks(value = "dead_transition", builtIn = true)
public class DeadTransitionChecks {

    private static final int TASK = 7;

    /** The essential check waits this much longer, with ticks. A late death costs its rule in other checks. */
    private static final int LATE_PERIODS_MAX = 10;

    /** A suspicion ends before the next tick, and only a Ping tells the suspect of it. */
    private static final GossipConfig HASTY = GossipConfig.defaults()
            .withProbeTimeout(Duration.ofMillis(100))
            .withSuspicionMultiplier(1)
            .withFanout(1);

    @Property(tries = 10)
    @Check(rules = "T3")
    void aSuspicionThatRunsOutIsDeath(@ForAll @IntRange(min = 3, max = 9) int other) {
        Peer suspect = Peer.number(other);
        Duration time = Active.suspicionTime(GossipConfig.defaults(), 1).multipliedBy(2);
        Scene.demandExplained(
                () -> demandDeath(suspect, time),
                () -> Scene.judging(TASK, "T2", "T3")
                        .learns(List.of(suspect))
                        .ticks(2)
                        .hears(suspect.suspect(0))
                        .pass(time));
    }

    private static void demandDeath(Peer suspect, Duration time) {
        SoloMember member = SoloMember.start();
        isSilentAndSuspected(member, suspect);
        member.advance(time);
        for (int late = 0;
                late < LATE_PERIODS_MAX && member.state(suspect).equals(Optional.of(MemberState.SUSPECT));
                late++) {
            member.tick();
            member.advance(member.config().probeInterval());
        }
        member.demandState(
                "T3.suspect-dies", "the state of " + suspect + " after the time to refute", suspect, MemberState.DEAD);
    }

    /** Pinged for a period and accused by others too: a suspect by either rule, whichever of them a member obeys. */
    private static void isSilentAndSuspected(SoloMember member, Peer suspect) {
        member.learns(List.of(suspect));
        member.tick();
        member.nextTick();
        member.receive(Peer.number(2), Peer.gossip(suspect.suspect(0)));
    }

    @Property(tries = 8)
    @Check(rules = {"T3", "M4"})
    void deathComesWhenTheTimerFires(
            @ForAll @IntRange(min = 1, max = 9) int others, @ForAll boolean heardAgain, @ForAll boolean oftenRenewed) {
        Scene scene = Scene.start().learns(Peer.numbers(2, others + 1));
        Peer suspect = Peer.number(2);
        MemberUpdate suspicion = new MemberUpdate(
                suspect.id(), MemberState.SUSPECT, oftenRenewed ? Claim.BEYOND_INT : 0, suspect.address(), Map.of());
        scene.hears(suspicion).answeredTicks(3);
        if (heardAgain) {
            scene.hears(suspicion);
        }
        scene.answeredTicks(12);

        scene.expect(
                "T3",
                () -> assertThat(scene.held(suspect).state())
                        .as("the state of %s after the time to refute", suspect)
                        .isEqualTo(MemberState.DEAD));
    }

    @Property(tries = 20)
    @Check(rules = "T3")
    void aTimerBelongsToOneSuspicion(@ForAll boolean refuted, @ForAll boolean suspectedAgain) {
        Scene scene = Scene.start().learns(Peer.numbers(2, 5));
        Peer suspect = Peer.number(5);
        Duration third = Active.suspicionTime(scene.config(), 4).dividedBy(3);
        scene.hears(suspect.suspect(0)).pass(third);
        if (refuted) {
            scene.hears(suspect.alive(1));
        }
        scene.pass(third);
        if (suspectedAgain) {
            scene.hears(suspect.suspect(1));
        }
        scene.pass(third.multipliedBy(4));

        scene.expect(() -> assertThat(scene.held(suspect).state())
                .as("the state of %s after all timers", suspect)
                .isEqualTo(refuted && !suspectedAgain ? MemberState.ALIVE : MemberState.DEAD));
    }

    /** The name is short, because jqwik needs many seconds to shrink a long one. */
    @Property(tries = 8)
    @Check(rules = "T5")
    void unknownAndRepeatedTimersDoNothing(@ForAll @StringLength(max = 8) String unknown) {
        Scene scene = Scene.start().learns(Peer.numbers(2, 4)).ticks(2);
        Actions early = scene.during(() -> scene.fireStale(unknown).repeatTimers());
        scene.pass(Active.suspicionTime(scene.config(), 3));
        Actions late = scene.during(scene::repeatTimers);

        scene.expect(() -> assertThat(early.and(late).sends())
                .as("the messages from unknown and repeated timers")
                .isEmpty());
    }

    @Property(tries = 15)
    @Check(rules = "M4")
    void everyChangeIsReportedOnce(@ForAll(supplier = Claim.Sequences.class) List<Claim> claims) {
        Peer first = Peer.number(8);
        Scene scene = Scene.start().hears(first.alive(0), first.suspect(0), first.suspect(1), first.dead(1));
        claims.forEach(claim -> scene.hears(claim.update()));

        List<MemberState> reported = scene.actions().changes().stream()
                .filter(change -> change.member().equals(first.id()))
                .map(change -> change.newState())
                .toList();
        scene.expect(() -> assertThat(reported)
                .as("the reported states of %s", first)
                .containsOnlyOnce(MemberState.DEAD)
                .doesNotHaveDuplicates());
    }

    /** By M4, forgetting is not reported, and a forgotten member that comes back is reported as unknown. */
    @Property(tries = 6)
    @Check(rules = {"M6", "M4"})
    void tombstonesAreKeptForTheirTimeAndThenForgotten(
            @ForAll @IntRange(min = 1, max = 8) int periods, @ForAll boolean left) {
        // The last, a middle and the first one: a loop that removes from its own collection throws only for some.
        for (int dead : List.of(5, 3, 2)) {
            assertKeptAndForgotten(Peer.number(dead), periods, left);
        }
    }

    private static void assertKeptAndForgotten(Peer dead, int periods, boolean left) {
        GossipConfig config = GossipConfig.defaults().withDeadRetention(Duration.ofSeconds(periods));
        Scene scene = Scene.start(config).learns(Peer.numbers(2, 5)).answeredTicks(1);
        MemberState gone = left ? MemberState.LEFT : MemberState.DEAD;
        scene.hears(dead.claim(gone, 2)).answeredTicks(periods - 1);
        scene.expect(
                "M6",
                () -> assertThat(scene.held(dead).state())
                        .as("the state of %s before deadRetention is over", dead)
                        .isEqualTo(gone));

        scene.answeredTicks(1).hears(dead.alive(1)).answeredTicks(1).hears(dead.alive(0));

        scene.expect(
                "M6",
                () -> assertThat(scene.held(dead).state())
                        .as("the state of %s after it was forgotten and came back", dead)
                        .isEqualTo(MemberState.ALIVE));
    }

    @Property(tries = 2)
    @Check(rules = "T3")
    void everybodyKnowsWhoHasCrashed(
            @ForAll @IntRange(min = 2, max = 6) int members, @ForAll @IntRange(max = 1000) int seed) {
        Cluster cluster = new Cluster(Cluster.talkative(members, seed));
        cluster.introduceAll().runForSeconds(3).act(running -> running.crash(1));
        Duration refutation = Duration.ofMillis(500L * 5 * Active.sizeFactor(members - 1));
        cluster.runForSeconds(2L * members + 2).runFor(refutation);
        for (int viewer = 2; viewer <= members; viewer++) {
            cluster.demandState("T3.crash-is-noticed", viewer, 1, MemberState.DEAD);
            cluster.demandState("T3.no-death-without-loss", viewer, members, MemberState.ALIVE);
        }
    }

    /**
     * The purpose of the protocol, and so a classic mistake. It asks nothing about when a death comes. With {@code
     * hasty}, a suspect has no time to refute, so only its Acks keep a member alive.
     */
    @Property(tries = 4)
    @Check(rules = "T3")
    void withoutLossOnlyTheCrashedAreDead(@ForAll boolean pair, @ForAll boolean hasty) {
        int members = pair ? 2 : 4;
        // The author of a class that refutes nothing is at an earlier task.
        boolean deathsAreDue = Tasks.isBegun(Tasks.REFUTATION);
        PossibleCause ofFalseDeath = PossibleCause.in(DeadTransitionChecks::playAnsweredProbes);
        PossibleCause ofNoDeath = PossibleCause.in(DeadTransitionChecks::playSilence);
        GossipConfig config = hasty ? HASTY : GossipConfig.defaults();
        Cluster cluster = new Cluster(
                Cluster.calm(members, 0).withConfig(config),
                Invariants.noDeathBut(members).asSymptom());
        cluster.introduceAll().demandAllAlive("M1.new-member-is-stored");
        try {
            cluster.runForSeconds(10).act(running -> running.crash(members));
            // In half of the runs, the crashed member has raised its incarnation before.
            for (int viewer = 1; pair != hasty && viewer < members; viewer++) {
                cluster.tell(viewer, Peer.gossip(Peer.number(members).alive(3)));
            }
            cluster.runForSeconds(40);
        } catch (RuleBroken death) {
            throw ofFalseDeath.addedTo(death);
        }
        for (int viewer = 1; viewer < members; viewer++) {
            Optional<MemberState> held = cluster.state(viewer, members);
            if (held.filter(Active::is).isPresent()) {
                String expected = "node" + viewer + " to hold node" + members + " DEAD, 40 s after its crash";
                RuleBroken unnoticed =
                        new RuleBroken("T3.crash-is-noticed", expected, Wording.ofAny(held), "node" + members);
                RuleBroken explained = ofNoDeath.addedTo(unnoticed);
                throw deathsAreDue ? explained.asSymptom() : explained;
            }
        }
    }

    private static void playAnsweredProbes() {
        Scene scene = Scene.judging(TASK, "P3", "P5", "P6", "T3").learns(Peer.numbers(2, 4));
        scene.receive(Peer.number(2), Peer.number(2).ping(7));
        scene.answeredTicks(3).hears(scene.self().suspect(0));
        scene.hears(Peer.number(4).suspect(0)).hears(Peer.number(4).alive(1)).answeredTicks(9);
    }

    private static void playSilence() {
        Scene.judging(TASK, "P1", "P5", "T2", "T3", "T4")
                .learns(Peer.numbers(2, 4))
                .hears(Peer.number(4).suspect(0))
                .ticks(2)
                .hears(Peer.number(4).suspect(0))
                .ticks(8);
    }

    /** One of three has crashed, and is said to be suspect: the timers race with the probes. */
    @Example
    @Check(rules = "T3")
    void noOrderMakesASuspicionLongerOrShorter() {
        GossipConfig config =
                GossipConfig.defaults().withProbeTimeout(Duration.ofMillis(100)).withSuspicionMultiplier(2);
        SimulationSettings settings = Cluster.talkative(3, 0).withConfig(config);
        new ScheduleSearch(Cluster.SHORT_SEARCH_EVENTS, 0).explore(schedule -> {
            Cluster cluster = new Cluster(schedule, settings, Invariants.timelyDeaths(config));
            cluster.introduceAll().demandAllAlive("M1.new-member-is-stored");
            cluster.act(running -> {
                running.crash(3);
                running.deliver(2, 1, Peer.gossip(Peer.number(3).suspect(0)));
            });
            cluster.runForSeconds(1);
            Optional<MemberState> held = cluster.state(1, 3);
            cluster.demandOf(
                    3,
                    "T3.on-time",
                    !held.equals(Optional.of(MemberState.SUSPECT)),
                    "node3 no longer SUSPECT at node1, since the time to refute is over",
                    held);
        });
    }

    /** Two members alone: a lost message makes a suspect, and the next Ping lets it refute, perhaps too late. */
    @Example
    @Check(rules = "T3")
    void noOrderEndsANewSuspicionByAnOldTimer() {
        GossipConfig config = GossipConfig.defaults().withSuspicionMultiplier(1);
        SimulationSettings settings = Cluster.talkative(2, 0).withConfig(config);
        new ScheduleSearch(Cluster.SEARCHED_EVENTS, 2).explore(schedule -> {
            Cluster cluster = new Cluster(schedule, settings, Invariants.timelyDeaths(config));
            cluster.introduceAll().runForSeconds(3);
        });
        TimerCollisions.demandHarmless(TASK);
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"M4", "M6", "T3", "T5"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(TASK, history);
    }
}
