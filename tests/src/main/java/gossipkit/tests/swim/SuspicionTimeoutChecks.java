package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandNoSymptom;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.CrashBlame;
import gossipkit.tests.swim.harness.Invariants;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import gossipkit.tests.swim.history.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Task 4: whoever does not answer is suspected, told so, and given time to refute. */
@Checks(value = "suspicion_timeout", builtIn = true)
public class SuspicionTimeoutChecks {

    private static final int TASK = 4;

    /** The essential check waits this long. A late suspicion costs rule P5 in other checks. */
    private static final int SILENT_PERIODS_MAX = 3;

    private static final Duration MILLISECOND = Duration.ofMillis(1);
    private static final GossipConfig PATIENT = GossipConfig.defaults().withSuspicionMultiplier(200);

    @Property(tries = 10)
    @Check(rules = "P5")
    void silenceMakesASuspect(@ForAll @IntRange(min = 2, max = 9) int other) {
        List<Peer> others = Peer.numbers(other, other + 1);
        Scene.demandExplained(
                () -> CrashBlame.play(TASK, blame -> demandSuspicion(others, blame)),
                () -> Scene.judging(TASK, "P5", "T1", "T2").learns(others).ticks(2));
    }

    private static void demandSuspicion(List<Peer> others, CrashBlame blame) {
        SoloMember member = SoloMember.start().with(blame).among(others);
        Peer silent = Pinged.in(member.tick(), "P1.one-ping-per-tick").target();
        int periods = 0;
        do {
            member.nextTick();
            periods++;
        } while (periods < SILENT_PERIODS_MAX && member.state(silent).equals(Optional.of(MemberState.ALIVE)));
        member.demandState(
                "P5.silence-makes-suspect",
                "the state of " + silent + ", which has not answered its Ping",
                silent,
                MemberState.SUSPECT);
    }

    @Property(tries = 20)
    @Check(rules = {"P5", "T1"})
    void suspicionComesAtTheEndOfThePeriodNotEarlier(@ForAll @IntRange(min = 2, max = 7) int others) {
        Scene scene = Scene.start().learns(Peer.numbers(2, others + 1)).ticks(1);
        List<String> silent = scene.actions().receivers(Ping.class);

        // A suspicion at probeTimeout skips the relays, which costs points in task 5.
        scene.pass(scene.config().probeTimeout().minus(MILLISECOND));
        scene.expect(
                "P5",
                () -> assertThat(scene.others(MemberState.SUSPECT))
                        .as("the suspects before probeTimeout")
                        .isEmpty());

        scene.ticks(1);
        scene.expect(
                "P5",
                () -> assertThat(scene.others(MemberState.SUSPECT))
                        .as("the suspects at the end of the period")
                        .isEqualTo(silent));
    }

    @Property(tries = 20)
    @Check(rules = "T2")
    void theTimeToRefuteGrowsWithTheCluster(
            @ForAll @IntRange(min = 1, max = 20) int others,
            @ForAll @IntRange(min = 2, max = 5) int timeoutTenths,
            @ForAll @IntRange(min = 6, max = 9) int multiplier,
            @ForAll @IntRange(max = 20) int dead,
            @ForAll boolean byHearsay) {
        GossipConfig config = GossipConfig.defaults()
                .withProbeTimeout(Duration.ofMillis(100L * timeoutTenths))
                .withSuspicionMultiplier(multiplier);
        Scene scene = Scene.start(config).learns(Peer.numbers(2, others + 1));
        scene.hears(Peer.claims(Peer.numbers(31, 30 + dead), MemberState.DEAD, 0));
        if (byHearsay) {
            scene.hears(Peer.number(2).suspect(0));
        } else {
            scene.ticks(2);
        }
        // A failed probe may have started the suspicion up to a period ago.
        scene.pass(Active.suspicionTime(config, others).minus(config.probeInterval()));
        scene.expect(() -> assertThat(scene.others(MemberState.ALIVE, MemberState.SUSPECT))
                .as("other members that are ALIVE or SUSPECT just before the time to refute ends")
                .hasSize(others));
        scene.awaitSuspicions();
    }

    @Property(tries = 8)
    @Check(rules = "T4")
    void hearingASuspicionAgainChangesNothing(
            @ForAll @IntRange(min = 1, max = 4) int repeats, @ForAll boolean silentToo) {
        Scene scene = Scene.start().learns(Peer.numbers(2, 5));
        MemberUpdate suspicion = Peer.number(5).suspect(0);
        Duration time = Active.suspicionTime(scene.config(), 4);
        scene.hears(suspicion);
        boolean setsTimer = false;
        for (int repeat = 0; repeat < repeats; repeat++) {
            scene.ticks(silentToo ? 1 : 0).pass(time.dividedBy(repeats + 1L));
            List<MemberUpdate> before = scene.view();
            setsTimer |= !scene.receive(Peer.number(3), Peer.gossip(suspicion))
                    .timers()
                    .isEmpty();
            scene.expect(() -> assertThat(scene.view())
                    .as("the view after the same suspicion again")
                    .isEqualTo(before));
        }
        // The end of a suspicion runs the code of a later task, so time passes only if something is in doubt.
        scene.pass(setsTimer ? time : Duration.ZERO).awaitSuspicions();
    }

    @Property(tries = 4)
    @Check(rules = "T6")
    void aBareAckDoesNotClearASuspicion(@ForAll @IntRange(min = 2, max = 8) int periods) {
        Scene scene = Scene.start(PATIENT)
                .learns(Peer.numbers(2, 3))
                .hears(Peer.number(3).suspect(0))
                .answeredTicks(periods);

        scene.expect(() -> assertThat(scene.others(MemberState.SUSPECT))
                .as("the suspects after Acks without a refutation")
                .containsExactly("node3"));
    }

    @Property(tries = 36)
    @Check(rules = {"T7", "G2"})
    void theAccusedAreToldInEveryAnswer(
            @ForAll Accusation accusation, @ForAll boolean stranger, @ForAll Answer answer, @ForAll boolean crowded) {
        Scene scene = Scene.judging(PATIENT.withMaxPiggyback(1), TASK, "T7").learns(Peer.numbers(2, stranger ? 4 : 5));
        Peer accused = Peer.number(5);
        scene.hears(accused.claim(MemberState.valueOf(accusation.name()), 1));
        if (crowded) {
            scene.learns(Peer.numbers(10, 12));
        }
        answer.ask(scene, accused);

        List<MemberUpdate> told = scene.actions().to(accused).stream()
                .flatMap(message -> message.updates().stream())
                .toList();
        scene.expect(() ->
                assertThat(told).as("the updates in the answer to %s", accused).contains(scene.held(accused)));
    }

    /** What a member may be accused of. */
    public enum Accusation {
        SUSPECT,
        DEAD,
        LEFT
    }

    /** The messages that answer a member. */
    public enum Answer {
        ACK,
        FORWARDED_ACK,
        SYNC;

        private void ask(Scene scene, Peer accused) {
            Peer target = Peer.number(2);
            switch (this) {
                case ACK -> scene.receive(accused, accused.ping(3));
                case SYNC -> scene.receive(accused, accused.syncRequest());
                case FORWARDED_ACK ->
                    scene.receive(
                            target,
                            Pinged.in(scene.receive(accused, accused.pingReq(3, target)), "P7.target-is-pinged")
                                    .ack());
            }
        }
    }

    @Property(tries = 2)
    @Check(rules = {"P5", "T1"})
    void nobodyIsSuspectedWithoutAReason(
            @ForAll @IntRange(min = 3, max = 6) int members,
            @ForAll @IntRange(max = 1000) int seed,
            @ForAll @IntRange(min = 1, max = 200) int latencyMillisMax,
            @ForAll boolean shuffled) {
        Cluster cluster = new Cluster(
                Cluster.talkative(members, seed)
                        .withLatency(MILLISECOND, Duration.ofMillis(latencyMillisMax))
                        .withShuffledTies(shuffled),
                Invariants.nobodySuspected("P5.no-suspect-without-loss"));
        cluster.introduceAll().runForSeconds(20).demandAllAlive("P5.no-suspect-without-loss");
    }

    @Property(tries = 3)
    @Check(rules = {"P5", "T1"})
    void everybodySuspectsACrashedMember(
            @ForAll @IntRange(min = 2, max = 6) int members, @ForAll @IntRange(max = 1000) int seed) {
        GossipConfig patient =
                GossipConfig.defaults().withFanout(members).withSuspicionMultiplier(PATIENT.suspicionMultiplier());
        Cluster cluster = new Cluster(
                Cluster.calm(members, seed).withConfig(patient),
                Invariants.suspicionBeforeDeath().asSymptom());
        cluster.introduceAll().runForSeconds(3).act(running -> running.crash(members));
        cluster.runForSeconds(2L * members + 2);
        for (int viewer = 1; viewer < members; viewer++) {
            Optional<MemberState> held = cluster.state(viewer, members);
            cluster.demandOf(
                    members,
                    "P5.crash-is-suspected",
                    !held.equals(Optional.of(MemberState.ALIVE)),
                    "node" + viewer + " to suspect the crashed node" + members,
                    held.map(MemberState::toString).orElse("nothing known of node" + members));
        }
        boolean reported = !cluster.changesTo(MemberState.SUSPECT).isEmpty();
        boolean told = cluster.sent()
                .flatMap(sent -> ((GossipMessage) sent.message()).updates().stream())
                .anyMatch(claim -> claim.state() == MemberState.SUSPECT);
        boolean dead = cluster.state(1, members).equals(Optional.of(MemberState.DEAD));
        demandNoSymptom(
                "T1",
                dead && !reported && !told,
                "node" + members + " to be SUSPECT before it is DEAD",
                "node" + members + " DEAD, and no report or message with SUSPECT");
        demand(
                "T1.suspicion-is-reported",
                reported,
                "a MembershipChange of the crashed node" + members + " to SUSPECT",
                "none");
    }

    /** Classic mistake C. A suspicion that is only too short is another mistake. */
    @Example
    @Check(rules = "T1")
    void noFailedProbeSkipsTheSuspicion() {
        FailedProbes.playAmongFew(
                TASK,
                probe -> demandNoSymptom(
                        "T1",
                        probe.state() == MemberState.DEAD
                                && probe.actions().changes().stream()
                                        .noneMatch(change -> change.member()
                                                        .equals(probe.target().id())
                                                && change.newState() == MemberState.SUSPECT),
                        probe.target() + " SUSPECT after a Ping without an Ack",
                        probe.target() + " DEAD, and no report of a suspicion"));
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"P5", "T1", "T2", "T4", "T6", "T7"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(TASK, history);
    }
}
