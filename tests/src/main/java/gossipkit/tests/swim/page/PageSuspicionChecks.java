package gossipkit.tests.swim.page;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Expectations.expectChoice;
import static gossipkit.tests.swim.page.Steps.MOMENT;
import static gossipkit.tests.swim.page.Steps.NODE1;
import static gossipkit.tests.swim.page.Steps.NODE2;
import static gossipkit.tests.swim.page.Steps.PATIENT;
import static gossipkit.tests.swim.page.Steps.claimAbout;
import static gossipkit.tests.swim.page.Steps.hear;
import static gossipkit.tests.swim.page.Steps.member;
import static gossipkit.tests.swim.page.Steps.names;
import static gossipkit.tests.swim.page.Steps.pingIn;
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
import gossipkit.tests.swim.harness.SoloMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apiguardian.api.API;

/** Tasks 4 and 5 of the first page: when a silent member becomes a suspect, and who is asked before that. */
@API(status = INTERNAL)
@Checks(builtIn = true)
public class PageSuspicionChecks {

    @Property(tries = 20)
    @Check(task = "suspicion_timeout", rules = "P5")
    void aSilentMemberIsSuspectedOnTime(
            @ForAll @IntRange(min = 600, max = 3000) int intervalMillis, @ForAll @IntRange(max = 300) int incarnation) {
        Duration interval = Duration.ofMillis(intervalMillis);
        SoloMember member =
                SoloMember.start(PATIENT.withProbeInterval(interval)).forTask(4);
        member.learns(Peer.numbers(2, 4), incarnation);
        member.answeredTick();
        Peer target = pingIn(member.nextTick()).target();

        member.advance(interval.minus(MOMENT));
        expect("the state of " + target + " just before probeInterval", member.state(target))
                .isEqualTo(ALIVE);
        Actions actions = member.nextTick();

        expect("the claim about " + target + " at probeInterval", claimAbout(target, member))
                .isEqualTo(target.suspect(incarnation));
        expect("the reports", actions.changes())
                .isEqualTo(List.of(new MembershipChange(target.id(), Optional.of(ALIVE), SUSPECT)));
    }

    /** The delay is odd, because an Ack at exactly probeTimeout need not count. */
    @Property(tries = 20)
    @Check(task = "suspicion_timeout", rules = "P6")
    void anAckInTimePreventsTheSuspicion(@ForAll @IntRange(max = 499) int halfTheDelayMillis) {
        SoloMember member = member(4, PATIENT, 4);
        Pinged ping = pingIn(member.tick());

        member.advance(Duration.ofMillis(2L * halfTheDelayMillis + 1));
        member.receive(ping.target(), ping.ack());
        member.answeredTicks(2);

        expect("the state of " + ping.target(), member.state(ping.target())).isEqualTo(ALIVE);
    }

    /** From 128 on, two boxed seqs differ by {@code ==}. */
    @Example
    @Check(task = "suspicion_timeout", rules = "P6")
    void whoAlwaysAnswersStaysAlive() {
        SoloMember member = member(4, PATIENT, 4);

        for (int period = 0; period < 140; period++) {
            expect("the reports", member.answeredTick().changes()).isEmpty();
        }
    }

    @Property(tries = 2)
    @Check(task = "suspicion_timeout", rules = "P6")
    void anotherAckDoesNotCount(@ForAll boolean fromAnotherMember) {
        SoloMember member = member(4, PATIENT, 4);
        Pinged earlier = pingIn(member.answeredTick());
        Pinged ping = pingIn(member.nextTick());
        Peer sender = fromAnotherMember ? ping.target().another() : ping.target();

        member.receive(sender, sender.ack(fromAnotherMember ? ping.seq() : earlier.seq()));
        member.nextTick();

        expect("the state of " + ping.target(), member.state(ping.target())).isEqualTo(SUSPECT);
    }

    @Property(tries = 20)
    @Check(task = "suspicion_timeout", rules = "P5")
    void aChangedClaimPreventsTheSuspicion(@ForAll MemberState state, @ForAll @IntRange(max = 999) int afterMillis) {
        SoloMember member = member(4, PATIENT, 4);
        Peer target = pingIn(member.tick()).target();
        MemberUpdate changed = target.claim(state, state == ALIVE ? 1 : 0);

        member.advance(Duration.ofMillis(afterMillis));
        member.receive(target.another(), Peer.gossip(changed));
        Actions actions = member.nextTick();

        expect("the claim about " + target + " in the view", claimAbout(target, member))
                .isEqualTo(changed);
        expect("the reports at the end of the period", actions.changes()).isEmpty();
    }

    @Property(tries = 20)
    @Check(task = "indirect_probe", rules = "P4")
    void pingReqsGoOutAtTheTimeout(
            @ForAll @IntRange(min = 100, max = 900) int timeoutMillis, @ForAll @IntRange(max = 3) int ticksBefore) {
        Duration timeout = Duration.ofMillis(timeoutMillis);
        SoloMember member = member(5, PATIENT.withProbeTimeout(timeout), 5);
        member.answeredTicks(ticksBefore);
        Actions tick = member.nextTick();
        Pinged ping = pingIn(tick);

        Actions early = tick.and(member.advance(timeout.minus(MOMENT)));
        expect("the receivers of a PingReq before probeTimeout", early.receivers(PingReq.class))
                .isEmpty();
        List<PingReq> requests = member.advance(MOMENT).messages(PingReq.class);

        expect("the PingReqs at probeTimeout", requests).isNotEmpty();
        for (PingReq request : requests) {
            expect("the seq of the PingReq", request.seq()).isEqualTo(ping.seq());
            expect("the target of the PingReq", request.target())
                    .isEqualTo(ping.target().id());
            expect("the sender in the PingReq", request.from()).isEqualTo(NODE1.id());
        }
    }

    @Property(tries = 40)
    @Check(task = "indirect_probe", rules = "P4")
    void theRelaysAreAliveOthers(
            @ForAll @IntRange(min = 1, max = 5) int indirectProbes, @ForAll @IntRange(min = 2, max = 9) int members) {
        SoloMember member = member(5, PATIENT.withIndirectProbes(indirectProbes), members);
        Peer target = pingIn(member.tick()).target();
        hear(
                member,
                Peer.number(20).suspect(0),
                Peer.number(21).dead(0),
                Peer.number(22).left(0));
        List<String> candidates = new ArrayList<>(names(Peer.numbers(2, members)));
        candidates.remove(target.toString());

        List<String> relays = member.advance(PATIENT.probeTimeout()).receivers(PingReq.class);

        expectChoice("relays", relays, indirectProbes, candidates);
    }

    /** node2 is probed 50 times, so each of the two others is missed with a chance of 0.5^50. */
    @Example
    @Check(task = "indirect_probe", rules = "P4", falseAlarm = 2e-15)
    void theRelaysAreRandom() {
        SoloMember member = member(5, PATIENT.withIndirectProbes(1), 4);
        Set<String> asked = new TreeSet<>();

        for (int probe = 0; probe < 150; probe++) {
            Pinged ping = pingIn(member.nextTick());
            if (ping.target().equals(NODE2)) {
                asked.addAll(member.advance(PATIENT.probeTimeout().plus(MOMENT)).receivers(PingReq.class));
            }
            member.receive(ping.target(), ping.ack());
        }

        expect("the relays for node2 in 150 periods", List.copyOf(asked)).isEqualTo(List.of("node3", "node4"));
    }

    /** Each probe has 28 candidates. Some pair of members gets all 20 requests with a chance below 406 x (2/28)^20. */
    @Example
    @Check(task = "indirect_probe", rules = "P4", falseAlarm = 1e-20)
    void eachProbeDrawsNewRelays() {
        SoloMember member = member(5, PATIENT.withIndirectProbes(1), 30);
        Set<String> asked = new TreeSet<>();

        for (int probe = 0; probe < 20; probe++) {
            Pinged ping = pingIn(member.nextTick());
            asked.addAll(member.advance(PATIENT.probeTimeout().plus(MOMENT)).receivers(PingReq.class));
            member.receive(ping.target(), ping.ack());
        }

        assertThat(asked).as("different relays in 20 probes").hasSizeGreaterThan(2);
    }

    @Example
    @Check(task = "indirect_probe", rules = "P6")
    void anAnsweredPingNeedsNoRelays() {
        SoloMember member = member(5, PATIENT, 4);
        member.answeredTick();

        Actions atTimeout = member.advance(PATIENT.probeTimeout());

        expect("the receivers of a PingReq after the Ack", atTimeout.receivers(PingReq.class))
                .isEmpty();
    }

    @Example
    @Check(task = "indirect_probe", rules = "P6")
    void aForwardedAckCounts() {
        SoloMember member = member(5, PATIENT, 4);
        Pinged ping = pingIn(member.tick());
        List<Send> requests =
                member.advance(PATIENT.probeTimeout().plus(MOMENT)).sends(PingReq.class);

        expect("the PingReqs at probeTimeout", requests).isNotEmpty();
        member.receive(requests.get(0).to(), ping.ack());
        member.nextTick();

        expect("the state of " + ping.target(), member.state(ping.target())).isEqualTo(ALIVE);
    }
}
