package gossipkit.tests.swim.page;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Expectations.expectChoice;
import static gossipkit.tests.swim.page.Scenes.play;
import static gossipkit.tests.swim.page.Scenes.playQuietly;
import static gossipkit.tests.swim.page.Scenes.playQuietlyUnless;
import static gossipkit.tests.swim.page.Scenes.playWithoutCompany;
import static gossipkit.tests.swim.page.Steps.MOMENT;
import static gossipkit.tests.swim.page.Steps.NODE1;
import static gossipkit.tests.swim.page.Steps.PATIENT;
import static gossipkit.tests.swim.page.Steps.expectInView;
import static gossipkit.tests.swim.page.Steps.expectMerge;
import static gossipkit.tests.swim.page.Steps.expectReports;
import static gossipkit.tests.swim.page.Steps.expectState;
import static gossipkit.tests.swim.page.Steps.names;
import static gossipkit.tests.swim.page.Steps.pingIn;
import static gossipkit.tests.swim.page.Steps.ticksUntilPinged;
import static org.apiguardian.api.API.Status.INTERNAL;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apiguardian.api.API;

/** Tasks 4 and 5 of the first page: when a silent member becomes a suspect, and who is asked before that. */
@API(status = INTERNAL)
@Checks(builtIn = true)
public class PageSuspicionChecks {

    @Property(tries = 10)
    @Check(task = "suspicion_timeout", rules = "P5")
    void aSilentMemberIsSuspectedOnTime(
            @ForAll @IntRange(min = 600, max = 3000) int intervalMillis, @ForAll @IntRange(max = 300) int incarnation) {
        Duration interval = Duration.ofMillis(intervalMillis);
        play(4, PATIENT.withProbeInterval(interval), 1, scene -> {
            scene.setUp(Peer.claims(scene.peers(2, 4), ALIVE, incarnation));
            scene.answeredTick();
            Peer target = pingIn(scene.nextTick()).target();

            scene.pass(interval.minus(MOMENT));
            expectState(scene, target, ALIVE, "just before probeInterval");
            Actions actions = scene.nextTick();

            expectInView(scene, target.suspect(incarnation));
            expectReports(
                    "the reports",
                    actions.changes(),
                    List.of(new MembershipChange(target.id(), Optional.of(ALIVE), SUSPECT)));
        });
    }

    /** Nobody answers. After each round, all refute. */
    @Property(tries = 3)
    @Check(task = "suspicion_timeout", rules = "P5")
    void eachSilentMemberIsSuspected(@ForAll @IntRange(min = 2, max = 4) int members) {
        play(4, PATIENT, members, scene -> {
            for (int incarnation = 0; incarnation < 2; incarnation++) {
                scene.hear(Peer.claims(scene.peers(2, members), ALIVE, incarnation));
                Peer target = pingIn(scene.nextTick()).target();
                for (int period = 1; period < members; period++) {
                    Peer next = pingIn(scene.nextTick()).target();
                    expectInView(scene, target.suspect(incarnation));
                    target = next;
                }
            }
        });
    }

    /** The delay is odd, because an Ack at exactly probeTimeout need not count. */
    @Property(tries = 14)
    @Check(task = "suspicion_timeout", rules = "P6")
    void anAckInTimePreventsTheSuspicion(
            @ForAll @IntRange(max = 499) int halfTheDelayMillis, @ForAll boolean afterAFailedProbe) {
        play(4, PATIENT, 5, scene -> {
            if (afterAFailedProbe) {
                scene.nextTick();
            }
            Pinged ping = pingIn(scene.nextTick());

            scene.pass(Duration.ofMillis(2L * halfTheDelayMillis + 1));
            scene.receive(ping.target(), ping.ack());
            scene.answeredTicks(2);

            expectState(scene, ping.target(), ALIVE, "after its Ack");
        });
    }

    /** From 128 on, two boxed seqs differ by {@code ==}. */
    @Example
    @Check(task = "suspicion_timeout", rules = "P6")
    void whoAlwaysAnswersStaysAlive() {
        playQuietly(4, PATIENT, 4, scene -> {
            for (int period = 0; period < 140; period++) {
                expect("the reports", scene.answeredTick().changes()).isEmpty();
            }
        });
    }

    /** The earlier Ack comes again, or one has only the seq or only the sender of the right one. */
    @Property(tries = 6)
    @Check(task = "suspicion_timeout", rules = "P6")
    void anotherAckDoesNotCount(@ForAll @IntRange(max = 2) int wrongAck, @ForAll boolean rightOneFollows) {
        play(4, PATIENT, 4, scene -> {
            Pinged earlier = pingIn(scene.answeredTick());
            Pinged ping = pingIn(scene.nextTick());
            Pinged wrong = List.of(
                            new Pinged(ping.target(), earlier.seq()),
                            new Pinged(scene.otherThan(ping.target()), ping.seq()),
                            earlier)
                    .get(wrongAck);

            scene.receive(wrong.target(), wrong.ack());
            if (rightOneFollows) {
                scene.receive(ping.target(), ping.ack());
            }
            scene.nextTick();

            expectState(scene, ping.target(), rightOneFollows ? ALIVE : SUSPECT, "at probeInterval");
        });
    }

    @Property(tries = 32)
    @Check(task = "suspicion_timeout", rules = "P5")
    void aChangedClaimPreventsTheSuspicion(
            @ForAll MemberState state, @ForAll @IntRange(max = 3) int thirds, @ForAll boolean wasSuspect) {
        playQuietlyUnless(thirds == 1, 4, PATIENT, 4, scene -> {
            scene.setUp(Peer.claims(scene.peers(2, 4), wasSuspect ? SUSPECT : ALIVE, 0));
            Peer target = pingIn(scene.nextTick()).target();
            MemberUpdate changed = target.claim(state, state == ALIVE || wasSuspect ? 1 : 0);

            scene.pass(Duration.ofMillis(333L * thirds));
            scene.hearFrom(scene.otherThan(target), changed);
            Actions actions = scene.nextTick();

            expectInView(scene, changed);
            expect("the reports at the end of the period", actions.changes()).isEmpty();
        });
    }

    @Example
    @Check(task = "suspicion_timeout", rules = "P5")
    void aSilentMemberIsSuspectedFromEachState() {
        playWithoutCompany(4, PATIENT, 3, scene -> {
            Peer peer = scene.memberWithPast();
            scene.setUp(peer.alive(Past.NEWER));

            ticksUntilPinged(scene, peer);
            scene.nextTick();

            expectInView(scene, peer.suspect(Past.NEWER));
        });
    }

    @Property(tries = 8)
    @Check(task = "suspicion_timeout", rules = "M1")
    void anAckIsMergedFromEachState(@ForAll MemberState state, @ForAll boolean endsAProbe) {
        Kind message = endsAProbe ? Kind.ACK_OF_A_PROBE : Kind.ACK;
        int incarnation = endsAProbe ? Past.NEWER : 1;
        playWithoutCompany(
                4,
                PATIENT,
                3,
                scene -> expectMerge(
                        scene,
                        state,
                        incarnation,
                        claim -> message.send(scene, scene.node2, claim).answer()));
    }

    @Property(tries = 8)
    @Check(task = "indirect_probe", rules = "P4")
    void pingReqsGoOutAtTheTimeout(
            @ForAll @IntRange(min = 100, max = 900) int timeoutMillis, @ForAll @IntRange(max = 3) int ticksBefore) {
        Duration timeout = Duration.ofMillis(timeoutMillis);
        play(5, PATIENT.withProbeTimeout(timeout), 7, scene -> {
            scene.answeredTicks(ticksBefore);
            for (int probe = 0; probe < 2; probe++) {
                scene.untilTick();
                Actions tick = scene.tick();
                Pinged ping = pingIn(tick);

                expect("the receivers of a PingReq in the tick", tick.receivers(PingReq.class))
                        .isEmpty();

                Actions early = scene.pass(timeout.minus(MOMENT));
                expect("the receivers of a PingReq before probeTimeout", early.receivers(PingReq.class))
                        .isEmpty();
                List<PingReq> requests = scene.pass(MOMENT).messages(PingReq.class);

                expect("the PingReqs at probeTimeout", requests).isNotEmpty();
                for (PingReq request : requests) {
                    expect("the seq of the PingReq", request.seq()).isEqualTo(ping.seq());
                    expect("the target of the PingReq", request.target())
                            .isEqualTo(ping.target().id());
                    expect("the sender in the PingReq", request.from()).isEqualTo(NODE1.id());
                }
            }
        });
    }

    /** After the Ping, a member changes or joins, and three more are heard of that are not ALIVE. */
    @Property(tries = 40)
    @Check(task = "indirect_probe", rules = "P4")
    void theRelaysAreAliveOthers(
            @ForAll @IntRange(min = 1, max = 5) int indirectProbes,
            @ForAll @IntRange(min = 2, max = 9) int members,
            @ForAll MemberState state) {
        playQuietlyUnless(members == 5, 5, PATIENT.withIndirectProbes(indirectProbes), members, scene -> {
            Peer target = pingIn(scene.nextTick()).target();
            Peer other = scene.otherThan(target);
            scene.hear(
                    other.claim(state, 1),
                    scene.peer(20).suspect(0),
                    scene.peer(21).dead(0),
                    scene.peer(22).left(0));
            List<Peer> candidates = new ArrayList<>(scene.peers(2, Math.max(3, members)));
            candidates.removeIf(peer -> peer.equals(target) || peer.equals(other) && state != ALIVE);

            List<String> relays = scene.pass(PATIENT.probeTimeout()).receivers(PingReq.class);

            expectChoice("relays", relays, indirectProbes, names(candidates));
        });
    }

    /** In five periods, the member is both a target and a candidate. Each target answers after probeTimeout. */
    @Property(tries = 2)
    @Check(task = "indirect_probe", rules = "P4")
    void relaysAreAskedFromEachState(@ForAll boolean isSuspect) {
        playWithoutCompany(5, PATIENT, 3, scene -> {
            Peer peer = scene.memberWithPast();
            scene.setUp(peer.claim(isSuspect ? SUSPECT : ALIVE, Past.NEWER));

            for (int period = 0; period < 5; period++) {
                Pinged ping = pingIn(scene.nextTick());
                List<Peer> candidates = others(scene, isSuspect ? 3 : 4, ping.target());
                List<String> relays =
                        scene.pass(PATIENT.probeTimeout().plus(MOMENT)).receivers(PingReq.class);
                expectChoice("relays for " + ping.target(), relays, PATIENT.indirectProbes(), names(candidates));
                scene.answer(ping);
            }
        });
    }

    /** The target's claim changes after the Ping. Then node1 need not ask anybody. */
    @Property(tries = 4)
    @Check(task = "indirect_probe", rules = "P4")
    void theTargetIsNeverARelay(@ForAll MemberState state) {
        playQuietly(5, PATIENT, 4, scene -> {
            Peer target = pingIn(scene.nextTick()).target();
            scene.hearFrom(scene.otherThan(target), target.claim(state, 1));

            expect("the relays", scene.pass(PATIENT.probeTimeout()).receivers(PingReq.class))
                    .doesNotContain(target.toString());
        });
    }

    /** Of the three others, only so many are ALIVE. */
    @Property(tries = 4)
    @Check(task = "indirect_probe", rules = "P4")
    void theSuspicionWaitsForTheRelays(@ForAll @IntRange(max = 3) int relays) {
        play(5, PATIENT, 5, scene -> {
            Peer target = pingIn(scene.nextTick()).target();
            scene.setUp(Peer.claims(others(scene, 5, target).subList(relays, 3), SUSPECT, 0));

            scene.pass((relays == 0 ? PATIENT.probeTimeout() : PATIENT.probeInterval()).minus(MOMENT));
            expectState(scene, target, ALIVE, relays == 0 ? "just before probeTimeout" : "just before probeInterval");
            scene.nextTick();

            expectState(scene, target, SUSPECT, "at probeInterval");
        });
    }

    /** node2 is probed 50 times, so each of the two others is missed with a chance of 0.5^50. */
    @Example
    @Check(task = "indirect_probe", rules = "P4", falseAlarm = 6e-15)
    void theRelaysAreRandom() {
        playQuietly(
                5,
                PATIENT.withIndirectProbes(1),
                4,
                scene -> expect(
                                "the relays for " + scene.node2 + " in 150 periods",
                                relaysIn(150, scene, scene.node2::equals))
                        .isEqualTo(names(scene.peers(3, 4))));
    }

    /** Each probe has 28 candidates. Some pair of members gets all 20 requests with a chance below 406 x (2/28)^20. */
    @Example
    @Check(task = "indirect_probe", rules = "P4", falseAlarm = 2e-20)
    void eachProbeDrawsNewRelays() {
        playQuietly(
                5,
                PATIENT.withIndirectProbes(1),
                30,
                scene -> assertThat(relaysIn(20, scene, target -> true))
                        .as("different relays in 20 probes")
                        .hasSizeGreaterThan(2));
    }

    @Property(tries = 2)
    @Check(task = "indirect_probe", rules = "P6")
    void anAnsweredPingNeedsNoRelays(@ForAll boolean twoAreSuspect) {
        play(5, PATIENT, 5, scene -> {
            scene.setUp(Peer.claims(scene.peers(2, 3), twoAreSuspect ? SUSPECT : ALIVE, 0));

            for (int period = 0; period < 4; period++) {
                scene.answeredTick();
                expect(
                                "the receivers of a PingReq after the Ack",
                                scene.untilTick().receivers(PingReq.class))
                        .isEmpty();
            }
        });
    }

    /** The relay's own claim changes before it forwards the Ack. */
    @Property(tries = 8)
    @Check(task = "indirect_probe", rules = "P6")
    void aForwardedAckCounts(@ForAll @IntRange(max = 1) int which, @ForAll MemberState stateOfRelay) {
        play(5, PATIENT, 4, scene -> {
            Pinged ping = pingIn(scene.nextTick());
            Peer relay = others(scene, 4, ping.target()).get(which);
            List<Send> requests =
                    scene.pass(PATIENT.probeTimeout().plus(MOMENT)).sends(PingReq.class);

            expect("the PingReqs at probeTimeout", requests).isNotEmpty();
            scene.setUp(relay.claim(stateOfRelay, 0));
            scene.receive(relay, ping.ack());
            scene.nextTick();

            expectState(scene, ping.target(), ALIVE, "at probeInterval");
        });
    }

    private static List<Peer> others(Scene scene, int members, Peer target) {
        return scene.peers(2, members).stream()
                .filter(peer -> !peer.equals(target))
                .toList();
    }

    /** Who is asked in so many periods, each once, while those targets answer only after probeTimeout. */
    private static List<String> relaysIn(int periods, Scene scene, Predicate<Peer> isSlow) {
        Set<String> asked = new TreeSet<>();
        for (int period = 0; period < periods; period++) {
            Pinged ping = pingIn(scene.nextTick());
            if (isSlow.test(ping.target())) {
                asked.addAll(scene.pass(PATIENT.probeTimeout().plus(MOMENT)).receivers(PingReq.class));
            }
            scene.answer(ping);
        }
        scene.sumUp();
        return List.copyOf(asked);
    }
}
