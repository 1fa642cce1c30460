package gossipkit.tests.swim.page;

import static gossipkit.swim.MemberState.DEAD;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Steps.DEFAULTS;
import static gossipkit.tests.swim.page.Steps.MOMENT;
import static gossipkit.tests.swim.page.Steps.NODE2;
import static gossipkit.tests.swim.page.Steps.NODE3;
import static gossipkit.tests.swim.page.Steps.PATIENT;
import static gossipkit.tests.swim.page.Steps.claimAbout;
import static gossipkit.tests.swim.page.Steps.claimsTo;
import static gossipkit.tests.swim.page.Steps.expectToSpread;
import static gossipkit.tests.swim.page.Steps.hear;
import static gossipkit.tests.swim.page.Steps.member;
import static gossipkit.tests.swim.page.Steps.pingIn;
import static org.apiguardian.api.API.Status.INTERNAL;

import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.MemberState;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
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

    /** The two members that have gone do not count towards n. */
    @Property(tries = 40)
    @Check(rules = "T2")
    void aSuspectDiesOnTime(
            @ForAll @IntRange(min = 3, max = 17) int members, @ForAll @IntRange(min = 1, max = 6) int multiplier) {
        GossipConfig config = DEFAULTS.withProbeTimeout(Duration.ofMillis(300)).withSuspicionMultiplier(multiplier);
        SoloMember member = member(7, config, members);
        hear(member, Peer.number(20).dead(0), Peer.number(21).left(0));
        Peer suspect = pingIn(member.tick()).target();

        member.answeredTick();

        expectDeathAfter(Active.suspicionTime(config, members - 1), member, suspect, 0);
    }

    @Property(tries = 30)
    @Check(rules = "T2")
    void aSuspicionThatYouHearOfEndsToo(
            @ForAll @IntRange(min = 3, max = 9) int members, @ForAll MemberState stateBefore) {
        SoloMember member = member(7, DEFAULTS, members);
        hear(member, NODE3.claim(stateBefore, 0));
        member.advance(DEFAULTS.probeTimeout());

        hear(member, NODE3.suspect(1));

        expectDeathAfter(Active.suspicionTime(DEFAULTS, members - 1), member, NODE3, 1);
    }

    /** node2 repeats the suspicion in each period, and node3 leaves its Pings unanswered. */
    @Example
    @Check(rules = "T4")
    void nothingButARefutationDelaysTheDeath() {
        SoloMember member = member(7, DEFAULTS, 3);
        Duration time = Active.suspicionTime(DEFAULTS, 2);

        do {
            hear(member, NODE3.suspect(0));
            Pinged.all(member.nextTick())
                    .filter(ping -> ping.target().equals(NODE2))
                    .forEach(ping -> member.receive(NODE2, ping.ack()));
        } while (member.now().compareTo(time) < 0);

        expect("the state of node3 after " + Wording.ofAny(time), member.state(NODE3))
                .isEqualTo(DEAD);
    }

    @Property(tries = 20)
    @Check(rules = "T3")
    void anOldTimerDoesNothing(@ForAll MemberState later, @ForAll @IntRange(min = 1, max = 7000) int afterMillis) {
        SoloMember member = member(7, DEFAULTS, 4);
        hear(member, NODE3.suspect(0));
        member.advance(Duration.ofMillis(afterMillis));
        hear(member, NODE3.alive(1));
        hear(member, NODE3.claim(later, 1));

        member.advance(Active.suspicionTime(DEFAULTS, 3).minus(MOMENT));

        expect("the claim about node3 after the first suspicion's time", claimAbout(NODE3, member))
                .isEqualTo(NODE3.claim(later, 1));
    }

    @Example
    @Check(rules = "M4")
    void aDeathIsPassedOn() {
        SoloMember member = member(7, DEFAULTS, 4);
        hear(member, NODE3.suspect(0));

        member.advance(Active.suspicionTime(DEFAULTS, 3));

        expect("the state of node3", member.state(NODE3)).isEqualTo(DEAD);
        expectToSpread(member, NODE3.dead(0));
    }

    @Property(tries = 10)
    @Check(rules = "M6")
    void theDeadAreRemembered(@ForAll @IntRange(min = 2, max = 90) int retentionSeconds) {
        SoloMember member = member(7, DEFAULTS.withDeadRetention(Duration.ofSeconds(retentionSeconds)), 4);
        member.answeredTicks(5);
        hear(member, NODE3.dead(0));

        member.answeredTicks(retentionSeconds - 1);
        hear(member, NODE3.alive(0));

        expect("the state of node3", member.state(NODE3)).isEqualTo(DEAD);
        // Now it may forget node3, which must not make it crash.
        member.answeredTicks(3);
    }

    /** The suspicion leaves the queue during these ticks, and competes with other news before that. */
    @Property(tries = 12)
    @Check(rules = "T6")
    void eachPingAndAckTellsTheSuspect(@ForAll @IntRange(min = 3, max = 14) int members) {
        SoloMember member = member(7, PATIENT.withMaxPiggyback(2), members);
        hear(member, NODE3.suspect(0));

        for (int period = 0; period < 4 * members; period++) {
            expectSuspicionIn(member.answeredTick());
        }
        expectSuspicionIn(member.receive(NODE3, NODE3.ping(7)));
        expectSuspicionIn(member.receive(NODE2, NODE2.pingReq(8, NODE3)));
        Pinged relayed = pingIn(member.receive(NODE3, NODE3.pingReq(9, NODE2)));
        expectSuspicionIn(member.receive(NODE2, relayed.ack()));
    }

    @Property(tries = 20)
    @Check(rules = "T7")
    void aDeadMemberIsToldSo(@ForAll @IntRange(max = 30) int periods, @ForAll boolean byPing) {
        SoloMember member = member(7, DEFAULTS, 4);
        hear(member, NODE3.dead(2));
        member.answeredTicks(periods);

        Actions answer = member.receive(NODE3, byPing ? NODE3.ping(7) : NODE3.syncRequest(NODE3.alive(0)));

        expect("the claims about node3 that it is sent", claimsTo(NODE3, NODE3, answer))
                .contains(NODE3.dead(2));
    }

    private static void expectDeathAfter(Duration time, SoloMember member, Peer suspect, long incarnation) {
        String end = Wording.ofAny(time) + " of suspicion";
        member.advance(time.minus(MOMENT));
        expect("the state of " + suspect + " just before " + end, member.state(suspect))
                .isEqualTo(SUSPECT);
        Actions actions = member.advance(MOMENT);

        expect("the claim about " + suspect + " after " + end, claimAbout(suspect, member))
                .isEqualTo(suspect.dead(incarnation));
        expect("the reports", actions.changes())
                .isEqualTo(List.of(new MembershipChange(suspect.id(), Optional.of(SUSPECT), DEAD)));
    }

    private static void expectSuspicionIn(Actions actions) {
        for (GossipMessage message : actions.to(NODE3)) {
            if (message instanceof Ping || message instanceof Ack) {
                expect("the claims in " + Wording.nameOf(message) + " to node3", message.updates())
                        .contains(NODE3.suspect(0));
            }
        }
    }
}
