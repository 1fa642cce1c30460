package gossipkit.tests.swim.page;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.DEAD;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Scenes.play;
import static gossipkit.tests.swim.page.Scenes.playQuietly;
import static gossipkit.tests.swim.page.Scenes.playQuietlyUnless;
import static gossipkit.tests.swim.page.Scenes.playWithoutCompany;
import static gossipkit.tests.swim.page.Steps.DEFAULTS;
import static gossipkit.tests.swim.page.Steps.MOMENT;
import static gossipkit.tests.swim.page.Steps.PATIENT;
import static gossipkit.tests.swim.page.Steps.claimsTo;
import static gossipkit.tests.swim.page.Steps.expectInView;
import static gossipkit.tests.swim.page.Steps.expectMerge;
import static gossipkit.tests.swim.page.Steps.expectReports;
import static gossipkit.tests.swim.page.Steps.expectState;
import static gossipkit.tests.swim.page.Steps.expectToSpread;
import static gossipkit.tests.swim.page.Steps.pingIn;
import static gossipkit.tests.swim.page.Steps.relayedPing;
import static gossipkit.tests.swim.page.Steps.ticksUntilPinged;
import static org.apiguardian.api.API.Status.INTERNAL;

import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.Wording;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apiguardian.api.API;

/** Task 7 of the first page: the end of a suspicion, and what suspects and the dead are told. */
@API(status = INTERNAL)
@Checks(value = "dead_transition", builtIn = true)
public class PageDeathChecks {

    /** Suspicions end and the dead are forgotten within seconds, so that each {@link Past} is short. */
    private static final GossipConfig BRIEF =
            DEFAULTS.withSuspicionMultiplier(3).withDeadRetention(Duration.ofSeconds(4));

    /** The two members that have gone do not count towards n. An Ack that comes too late is no refutation. */
    @Property(tries = 40)
    @Check(rules = "T2")
    void aSuspectDiesOnTime(
            @ForAll @IntRange(min = 3, max = 17) int members,
            @ForAll @IntRange(min = 1, max = 6) int multiplier,
            @ForAll boolean ackComesLate) {
        GossipConfig config = DEFAULTS.withProbeTimeout(Duration.ofMillis(300)).withSuspicionMultiplier(multiplier);
        playQuietlyUnless(multiplier == 2, 7, config, members, scene -> {
            scene.setUp(scene.peer(20).dead(0), scene.peer(21).left(0));
            Pinged ping = pingIn(scene.nextTick());

            scene.answeredTick();
            if (ackComesLate) {
                scene.receive(ping.target(), ping.ack());
            }

            expectDeath(scene, ping.target().dead(0), scene.member.now(), members);
        });
    }

    /** node3 may have refuted a suspicion before, and node2 may be a suspect for a moment, which counts towards n. */
    @Property(tries = 56)
    @Check(rules = "T2")
    void aSuspicionThatYouHearOfEndsToo(
            @ForAll @IntRange(min = 3, max = 9) int members,
            @ForAll MemberState stateBefore,
            @ForAll boolean amongSuspects) {
        playQuietlyUnless(members == 4 && stateBefore == ALIVE, 7, DEFAULTS, members, scene -> {
            scene.setUp(Peer.claims(scene.peers(2, 3), amongSuspects ? SUSPECT : ALIVE, 0));
            scene.setUp(scene.node3.claim(stateBefore, 1));
            scene.pass(DEFAULTS.probeTimeout());

            scene.setUp(scene.node3.suspect(2));
            scene.setUp(scene.node2.alive(1));

            expectDeath(scene, scene.node3.dead(2), scene.member.now(), members);
        });
    }

    @Example
    @Check(rules = "T2")
    void aSuspicionEndsFromEachState() {
        playWithoutCompany(7, BRIEF, 3, scene -> {
            Peer peer = scene.memberWithPast();

            scene.hear(peer.suspect(Past.NEWER));

            expectDeath(scene, peer.dead(Past.NEWER), scene.member.now(), 4);
        });
    }

    /** The second suspect may be new to node1. With five to seven members, L(n) stays the same throughout. */
    @Property(tries = 12)
    @Check(rules = "T2")
    void eachSuspicionRunsOnItsOwn(
            @ForAll @IntRange(max = 2) int gap, @ForAll boolean secondIsNew, @ForAll boolean firstRefutes) {
        playQuietlyUnless(gap == 1, 7, DEFAULTS, 6, scene -> {
            Peer second = secondIsNew ? scene.peer(7) : scene.node4;
            Duration secondBegins = Duration.ofMillis(1500L * gap);
            scene.hear(scene.node3.suspect(0));
            scene.pass(secondBegins);
            scene.hear(second.suspect(0), scene.member.accusation());

            if (firstRefutes) {
                scene.hear(scene.node3.alive(1));
            } else if (gap > 0) {
                expectDeath(scene, scene.node3.dead(0), Duration.ZERO, 6);
            }

            expectDeath(scene, second.dead(0), secondBegins, 6);
            expectState(scene, scene.node3, firstRefutes ? ALIVE : DEAD, "in the end");
        });
    }

    /** node2 repeats the suspicion in each period, and node3 leaves its Pings unanswered. */
    @Example
    @Check(rules = "T4")
    void nothingButARefutationDelaysTheDeath() {
        play(7, DEFAULTS, 3, scene -> {
            while (scene.member.now().compareTo(Active.suspicionTime(DEFAULTS, 2)) <= 0) {
                scene.hear(scene.node3.suspect(0));
                Pinged.all(scene.nextTick())
                        .filter(ping -> ping.target().equals(scene.node2))
                        .forEach(ping -> scene.receive(scene.node2, ping.ack()));
            }

            expectState(scene, scene.node3, DEAD, "after " + Wording.ofAny(scene.member.now()));
        });
    }

    /** node3 refutes, or makes a later claim without that. */
    @Property(tries = 24)
    @Check(rules = "T3")
    void anOldTimerDoesNothing(
            @ForAll MemberState later, @ForAll @IntRange(max = 2) int delay, @ForAll boolean refutesFirst) {
        playQuietlyUnless(delay == 1 && refutesFirst, 7, DEFAULTS, 4, scene -> {
            scene.hear(scene.node3.suspect(0));
            scene.pass(Duration.ofMillis(2 + 3400L * delay));
            if (refutesFirst) {
                scene.hear(scene.node3.alive(1));
            }
            MemberUpdate claim = scene.node3.claim(later, refutesFirst || Active.is(later) ? 1 : 0);
            scene.hear(claim);

            Actions actions = scene.pass(Active.suspicionTime(DEFAULTS, 3).minus(MOMENT));

            expectInView(scene, claim);
            expect("the reports after the first suspicion's time", actions.changes())
                    .isEmpty();
        });
    }

    @Example
    @Check(rules = "P1")
    void whoDiesHereIsNotPinged() {
        play(7, DEFAULTS, 4, scene -> {
            scene.setUp(scene.node3.suspect(0));
            scene.answeredTicks(10);
            expectState(scene, scene.node3, DEAD, "after 10 ticks");

            for (int period = 0; period < 4; period++) {
                expect("the receivers of a Ping", scene.answeredTick().receivers(Ping.class))
                        .doesNotContain(scene.node3.toString());
            }
        });
    }

    @Example
    @Check(rules = "M4")
    void aDeathIsPassedOn() {
        play(7, DEFAULTS, 4, scene -> {
            scene.setUp(scene.node3.suspect(0));
            scene.pass(Active.suspicionTime(DEFAULTS, 3).minus(MOMENT));

            expectToSpread(scene, scene.node3.dead(0));
        });
    }

    @Property(tries = 10)
    @Check(rules = "M6")
    void theDeadAreRemembered(@ForAll @IntRange(min = 2, max = 90) int retentionSeconds, @ForAll boolean diesHere) {
        playQuietly(7, DEFAULTS.withDeadRetention(Duration.ofSeconds(retentionSeconds)), 4, scene -> {
            scene.answeredTicks(5);
            scene.hear(scene.node3.claim(diesHere ? SUSPECT : DEAD, 0));
            scene.pass(diesHere ? Active.suspicionTime(DEFAULTS, 3).plus(MOMENT) : Duration.ZERO);

            scene.answeredTicks(retentionSeconds - 1);
            scene.hear(scene.node3.alive(0));

            expectState(scene, scene.node3, DEAD, "just before deadRetention");
            // Now it may forget node3, which must not make it crash.
            scene.answeredTicks(3);
        });
    }

    /** The time of the first death runs out, but not that of a second one. */
    @Property(tries = 2)
    @Check(rules = "M6")
    void anEarlierDeathIsOver(@ForAll boolean diesAgain) {
        play(7, DEFAULTS.withDeadRetention(Duration.ofSeconds(10)), 4, scene -> {
            scene.setUp(scene.node3.dead(0));
            scene.answeredTicks(6);
            scene.setUp(scene.node3.alive(1));
            MemberUpdate claim = scene.node3.claim(diesAgain ? DEAD : ALIVE, 1);
            scene.setUp(claim);

            scene.answeredTicks(8);

            expectInView(scene, claim);
        });
    }

    /** The time counts from the last claim, and not from the one before. */
    @Example
    @Check(rules = "M6")
    void theDeadAreRememberedFromEachState() {
        playWithoutCompany(7, BRIEF, 3, scene -> {
            Peer peer = scene.memberWithPast();
            scene.answeredTicks(2);
            scene.setUp(peer.dead(Past.NEWER));

            scene.answeredTicks(3);

            expectState(scene, peer, DEAD, "before deadRetention is over");
        });
    }

    /** At incarnation 0, the claim wins only if the member is unknown or forgotten. */
    @Property(tries = 2)
    @Check(rules = "L3")
    void aMemberComesBackFromEachState(@ForAll boolean hasRestarted) {
        playWithoutCompany(7, BRIEF, 3, scene -> {
            Peer peer = expectMerge(scene, ALIVE, hasRestarted ? 0 : Past.NEWER, scene::hear);

            if (scene.member.state(peer).equals(Optional.of(ALIVE))) {
                ticksUntilPinged(scene, peer);
            }
        });
    }

    /** The two suspicions leave the queue during these ticks, and compete with other news before that. */
    @Property(tries = 6)
    @Check(rules = "T6")
    void eachPingAndAckTellsTheSuspect(@ForAll @IntRange(min = 4, max = 9) int members) {
        playQuietlyUnless(members == 4, 7, PATIENT.withMaxPiggyback(2), members, scene -> {
            List<Peer> suspects = scene.peers(3, 4);
            scene.setUp(Peer.claims(suspects, SUSPECT, 0));
            scene.watch((message, actions) -> suspects.forEach(suspect -> expectSuspicionIn(actions, suspect)));

            for (int round = 0; round < 2; round++) {
                for (Peer suspect : suspects) {
                    scene.receive(suspect, suspect.ping(7));
                    scene.receive(suspect, suspect.ping(8, scene.member.accusation()));
                    scene.receive(scene.node2, scene.node2.pingReq(9, suspect));
                    Pinged relayed = relayedPing(scene, suspect, suspect.pingReq(10, scene.node2));
                    scene.receive(scene.node2, relayed.ack());
                }
                scene.answeredTicks(round == 0 ? 4 * members : 0);
            }
        });
    }

    /** The queue has more claims than a message. node3 makes its claim anew, perhaps from another address. */
    @Property(tries = 12)
    @Check(rules = "T7")
    void aDeadMemberIsToldSo(
            @ForAll @IntRange(max = 2) int quarterMinutes, @ForAll boolean byPing, @ForAll boolean hasMoved) {
        playQuietlyUnless(quarterMinutes == 0, 7, DEFAULTS.withMaxPiggyback(2), 5, scene -> {
            scene.setUp(scene.node3.dead(2));
            scene.answeredTicks(15 * quarterMinutes);
            scene.receive(scene.node2, Peer.sync(Peer.claims(scene.peers(4, 9), ALIVE, 1)));
            Peer back = hasMoved ? scene.node3.moved() : scene.node3;

            for (int attempt = 0; attempt < 2; attempt++) {
                Actions answer = (byPing ? Kind.PING : Kind.SYNC_REQUEST)
                        .send(scene, back, back.alive(0))
                        .answer();
                expect("the claims about " + back + " that it is sent", claimsTo(back, back, answer))
                        .contains(scene.node3.dead(2));
            }
        });
    }

    /** A timer may end the suspicion, or else the first tick after its time. */
    private static void expectDeath(Scene scene, MemberUpdate death, Duration suspectedAt, int members) {
        Duration time = Active.suspicionTime(scene.member.config(), members - 1);
        Peer suspect = Peer.at(death.address()).orElseThrow();
        String end = Wording.ofAny(time) + " of suspicion";
        scene.pass(suspectedAt.plus(time).minus(MOMENT).minus(scene.member.now()));
        expectState(scene, suspect, SUSPECT, "just before " + end);

        Actions actions = scene.pass(MOMENT.multipliedBy(2));
        if (scene.member.state(suspect).equals(Optional.of(SUSPECT))) {
            actions = actions.and(scene.answeredTick());
        }

        expectState(scene, suspect, DEAD, "after " + end + " and a tick");
        expectInView(scene, death);
        expectReports(
                "the reports about " + suspect,
                reportsAbout(suspect, actions),
                List.of(new MembershipChange(suspect.id(), Optional.of(SUSPECT), DEAD)));
    }

    private static List<MembershipChange> reportsAbout(Peer peer, Actions actions) {
        return actions.changes().stream()
                .filter(change -> change.member().equals(peer.id()))
                .toList();
    }

    private static void expectSuspicionIn(Actions actions, Peer suspect) {
        for (GossipMessage message : actions.to(suspect)) {
            if (message instanceof Ping || message instanceof Ack) {
                expect("the claims in " + Wording.nameOf(message) + " to " + suspect, message.updates())
                        .contains(suspect.suspect(0));
            }
        }
    }
}
