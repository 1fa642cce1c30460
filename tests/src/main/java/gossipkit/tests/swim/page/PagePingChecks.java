package gossipkit.tests.swim.page;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Steps.DEFAULTS;
import static gossipkit.tests.swim.page.Steps.MOMENT;
import static gossipkit.tests.swim.page.Steps.NODE1;
import static gossipkit.tests.swim.page.Steps.NODE2;
import static gossipkit.tests.swim.page.Steps.NODE3;
import static gossipkit.tests.swim.page.Steps.NODE4;
import static gossipkit.tests.swim.page.Steps.PATIENT;
import static gossipkit.tests.swim.page.Steps.hear;
import static gossipkit.tests.swim.page.Steps.member;
import static gossipkit.tests.swim.page.Steps.names;
import static gossipkit.tests.swim.page.Steps.pingIn;
import static org.apiguardian.api.API.Status.INTERNAL;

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
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.apiguardian.api.API;

/** Tasks 2 and 3 of the first page: sending Pings, answering them, and relaying them. */
@API(status = INTERNAL)
@Checks(builtIn = true)
public class PagePingChecks {

    @Property(tries = 22)
    @Check(task = "probe_cycle", rules = "P1")
    void membersArePingedInTurn(@ForAll @IntRange(min = 2, max = 12) int members, @ForAll boolean node2HasRefuted) {
        SoloMember member = member(2, PATIENT, members);
        if (node2HasRefuted) {
            hear(member, NODE2.suspect(0));
            hear(member, NODE2.alive(1));
        }

        for (int round = 1; round <= 3; round++) {
            expect("the members that are pinged in round " + round, names(targets(member, members - 1)))
                    .isEqualTo(names(Peer.numbers(2, members)));
        }
    }

    @Property(tries = 20)
    @Check(task = "probe_cycle", rules = "P1")
    void exactlyTheActiveArePinged(@ForAll MemberState stateOfNode3, @ForAll @IntRange(max = 4) int ticksBefore) {
        SoloMember member = member(2, PATIENT, 4);
        targets(member, ticksBefore);
        hear(member, NODE3.claim(stateOfNode3, 1), Peer.number(5).alive(0));

        List<Peer> pinged = targets(member, 12).stream().distinct().toList();

        expect("the members that are pinged in the next 12 ticks", names(pinged))
                .isEqualTo(
                        Active.is(stateOfNode3)
                                ? List.of("node2", "node3", "node4", "node5")
                                : List.of("node2", "node4", "node5"));
    }

    @Property(tries = 2)
    @Check(task = "probe_cycle", rules = "P1")
    void aMemberThatComesBackIsPinged(@ForAll boolean atANewAddress) {
        SoloMember member = member(2, PATIENT, 3);
        Peer back = atANewAddress ? NODE3.moved() : NODE3;
        hear(member, NODE3.dead(0));
        targets(member, 2);
        hear(member, back.alive(1));

        List<String> pinged = targets(member, 6).stream()
                .map(peer -> Wording.receiver(peer.address()))
                .distinct()
                .sorted()
                .toList();

        expect("the members that are pinged in the next 6 ticks", pinged)
                .isEqualTo(List.of("node2", Wording.receiver(back.address())));
    }

    @Example
    @Check(task = "probe_cycle", rules = "P1")
    void aLoneMemberPingsNobody() {
        SoloMember member = SoloMember.start(PATIENT).forTask(2);

        expect("the receivers of a Ping", member.tick().receivers(Ping.class)).isEmpty();
        hear(member, NODE2.alive(0));
        expect("the receivers of a Ping", member.nextTick().receivers(Ping.class))
                .isEqualTo(List.of("node2"));
        hear(member, NODE2.left(1));
        expect("the receivers of a Ping", member.nextTick().receivers(Ping.class))
                .isEmpty();
    }

    @Property(tries = 5)
    @Check(task = "probe_cycle", rules = "P2")
    void eachPingHasANewSeq(@ForAll @IntRange(min = 2, max = 6) int members) {
        SoloMember member = member(2, PATIENT, members);
        List<Long> earlier = new ArrayList<>();

        while (earlier.size() < 3 * members) {
            long seq = probe(member).seq();
            expect("the seqs of the earlier Pings", earlier).doesNotContain(seq);
            earlier.add(seq);
        }
    }

    /** The second Ping is a duplicate, and node4 is unknown. */
    @Property(tries = 20)
    @Check(task = "ping_ack", rules = "P3")
    void eachPingGetsAnAck(@ForAll @LongRange(max = 1000) long seq, @ForAll MemberState stateOfNode3) {
        SoloMember member = member(3, DEFAULTS, 3);
        hear(member, NODE3.claim(stateOfNode3, 1));

        for (Peer sender : List.of(NODE2, NODE2, NODE3, NODE4)) {
            expect("the Acks to " + sender, acksTo(sender, member.receive(sender, sender.ping(seq))))
                    .isEqualTo(List.of(NODE1.ack(seq)));
        }
    }

    @Example
    @Check(task = "ping_ack", rules = "P3")
    void anAckGoesWhereTheRequestCameFrom() {
        SoloMember member = member(3, DEFAULTS, 3);
        Peer restarted = NODE2.moved();
        List<String> itsAddress = List.of(Wording.receiver(restarted.address()));

        expect(
                        "the receivers of the Ack",
                        member.receive(restarted, restarted.ping(7)).receivers(Ack.class))
                .isEqualTo(itsAddress);
        Pinged relayed = pingIn(member.receive(restarted, restarted.pingReq(8, NODE3)));
        expect(
                        "the receivers of the forwarded Ack",
                        member.receive(NODE3, relayed.ack()).receivers(Ack.class))
                .isEqualTo(itsAddress);
    }

    @Property(tries = 20)
    @Check(task = "ping_ack", rules = "P7")
    void aRelayForwardsTheAck(@ForAll @LongRange(max = 1000) long seq, @ForAll boolean targetIsSuspect) {
        SoloMember member = member(3, PATIENT, 3);
        hear(member, NODE3.claim(targetIsSuspect ? SUSPECT : ALIVE, 0));

        Actions asked = member.receive(NODE2, NODE2.pingReq(seq, NODE3));
        expect("the receivers of a Ping", asked.receivers(Ping.class)).isEqualTo(List.of("node3"));
        expect("the Acks to node2 before node3 has answered", acksTo(NODE2, asked))
                .isEmpty();
        member.advance(DEFAULTS.probeTimeout().minus(MOMENT));
        Actions answered = member.receive(NODE3, pingIn(asked).ack());

        expect("the Acks to node2", acksTo(NODE2, answered)).isEqualTo(List.of(NODE3.ack(seq)));
    }

    /** The requester uses the seq of node1's own last Ping, and no time passes. */
    @Example
    @Check(task = "ping_ack", rules = "P2")
    void aRelayedPingHasANewSeq() {
        SoloMember member = member(3, DEFAULTS, 3);
        long own = pingIn(member.tick()).seq();

        long first = pingIn(member.receive(NODE2, NODE2.pingReq(own, NODE3))).seq();
        expect("the seqs of the earlier Pings", List.of(own)).doesNotContain(first);
        long second = pingIn(member.receive(NODE3, NODE3.pingReq(own, NODE2))).seq();

        expect("the seqs of the earlier Pings", List.of(own, first)).doesNotContain(second);
    }

    /** Two requests are open at once. They may have the same requester, target or seq, but not all three. */
    @Property(tries = 8)
    @Check(task = "ping_ack", rules = "P7")
    void aRelayServesEachRequest(@ForAll boolean sameRequester, @ForAll boolean sameTarget, @ForAll boolean sameSeq) {
        SoloMember member = member(3, DEFAULTS, 5);
        Peer requester = sameRequester ? NODE2 : NODE4;
        Peer target = sameTarget ? NODE3 : Peer.number(5);
        long seq = sameSeq && !sameRequester ? 7 : 8;

        Pinged first = pingIn(member.receive(NODE2, NODE2.pingReq(7, NODE3)));
        Pinged second = pingIn(member.receive(requester, requester.pingReq(seq, target)));
        Actions answers = member.receive(NODE3, first.ack()).and(member.receive(target, second.ack()));

        expect("the Acks to node2", acksTo(NODE2, answers)).contains(NODE3.ack(7));
        expect("the Acks to " + requester, acksTo(requester, answers)).contains(target.ack(seq));
    }

    /** The Ping of the next tick. It is answered, unless that stops at the TODO of task 3. */
    private static Pinged probe(SoloMember member) {
        Pinged ping = pingIn(member.nextTick());
        Actions.ifWritten(() -> member.receive(ping.target(), ping.ack()));
        return ping;
    }

    private static List<Peer> targets(SoloMember member, int ticks) {
        return Stream.generate(() -> probe(member).target()).limit(ticks).toList();
    }

    /** The Acks to that peer, without their claims. */
    private static List<Ack> acksTo(Peer receiver, Actions actions) {
        return actions.to(receiver).stream()
                .filter(Ack.class::isInstance)
                .map(Ack.class::cast)
                .map(ack -> new Ack(ack.seq(), ack.from(), List.of()))
                .toList();
    }
}
