package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandEqual;

import gossipkit.net.Address;
import gossipkit.sim.ScheduleSearch;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.Input;
import gossipkit.tests.swim.harness.Invariants;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Task 3: answer Pings, take Acks, and relay for others. */
@Checks("ping_ack")
public class PingAckChecks {

    private static final Duration MILLISECOND = Duration.ofMillis(1);

    /** Nobody who is suspected dies: what ends a suspicion is a later task. */
    private static final GossipConfig PATIENT = GossipConfig.defaults().withSuspicionMultiplier(1000);

    @Property(tries = 10)
    @Check(rules = "P3")
    void pingIsAnsweredWithAnAck(@ForAll @IntRange(min = 2, max = 9) int sender, @ForAll @IntRange(max = 99) int seq) {
        SoloMember member = SoloMember.start();
        Peer asker = Peer.number(sender);
        demandAck(member.receive(asker, asker.ping(seq)), asker, seq, member.self());
    }

    @Property(tries = 40)
    @Check(rules = "P3")
    void whoeverPingsIsAnsweredWhereThePingCameFrom(
            @ForAll long seq, @ForAll Optional<MemberState> known, @ForAll boolean asRelayed, @ForAll boolean moved) {
        SoloMember member = SoloMember.start();
        Peer asker = Peer.number(2);
        known.ifPresent(state -> member.receive(Peer.number(9), Peer.gossip(asker.claim(state, 1))));
        Address elsewhere = new Address(member.self().address().host(), 7947);
        Peer origin = moved ? new Peer(asker.id(), elsewhere) : asker;
        GossipMessage message = asRelayed ? asker.pingReq(seq, member.self()) : asker.ping(seq);
        demandAck(member.receive(origin, message), origin, seq, member.self());
    }

    @Property(tries = 8)
    @Check(rules = "P6")
    void anAckEndsTheProbe(@ForAll @IntRange(min = 1, max = 4) int others, @ForAll boolean afterManyProbes) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, others + 1));
        member.answeredTicks(afterManyProbes ? 130 : 0);
        Pinged ping = Pinged.in(member.nextTick(), "P1");
        Peer target = ping.target();
        member.receive(target, ping.ack());
        Actions period = member.nextTick();
        demand("P6", period.sends(PingReq.class).isEmpty(), "no PingReq after the Ack", period);
        demandEqual("P6", "after the Ack, " + target, Optional.of(MemberState.ALIVE), member.state(target));
    }

    @Property(tries = 4)
    @Check(rules = "P7")
    void aRelayForwardsTheAnswer(@ForAll boolean tickBetween) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 4));
        member.answeredTick();
        Duration untilTick = member.config().probeTimeout().dividedBy(2);
        member.advance(tickBetween ? member.config().probeInterval().minus(untilTick) : Duration.ZERO);
        Peer requester = Peer.number(2);
        Peer target = Peer.number(3);
        Actions relayed = member.receive(requester, requester.pingReq(900, target));
        Pinged relay = Pinged.in(relayed, "P7");
        demandEqual("P7", "a relayed Ping to", target, relay.target());
        demandEqual(
                "P7",
                "the field from of the relayed Ping",
                member.self().id(),
                relayed.messages(Ping.class).get(0).from());
        if (tickBetween) {
            member.answeredTick();
        }
        member.advance(member.config()
                .probeTimeout()
                .minus(tickBetween ? untilTick : Duration.ZERO)
                .minus(MILLISECOND));
        demandAck(member.receive(target, relay.ack()), requester, 900, target);
    }

    @Property(tries = 30)
    @Check(rules = "P2")
    void relayedPingsAreNumberedLikeOthers(@ForAll @Size(min = 2, max = 12) List<Boolean> relayed) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 4));
        List<Long> numbers = new ArrayList<>();
        for (boolean relay : relayed) {
            Peer requester = Peer.number(2);
            Actions actions =
                    relay ? member.receive(requester, requester.pingReq(1, Peer.number(3))) : member.answeredTick();
            List<Long> seqs =
                    actions.messages(Ping.class).stream().map(Ping::seq).toList();
            demandEqual("P2", "Pings for one " + (relay ? "PingReq" : "tick") + ":", 1, seqs.size());
            numbers.addAll(seqs);
        }
        boolean increasing = numbers.stream().sorted().distinct().toList().equals(numbers);
        demand("P2", increasing, "strictly increasing sequence numbers of Pings", numbers);
    }

    @Property(tries = 10)
    @Check(rules = "P8")
    void answersThatAreTooLateAreNotForwarded(@ForAll @IntRange(min = 3, max = 6) int periods) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 4));
        member.answeredTick();
        Peer target = Peer.number(3);
        Peer requester = Peer.number(2);
        Pinged relay = Pinged.in(member.receive(requester, requester.pingReq(70, target)), "P7");
        member.answeredTicks(periods);
        Actions late = member.receive(target, relay.ack());
        demand("P8", late.sends(Ack.class).isEmpty(), "no Ack forwarded " + periods + " periods later", late);
    }

    @Property(tries = 12)
    @Check(rules = "P7")
    void everyRequesterIsServedOnce(@ForAll @IntRange(min = 1, max = 5) int requests, @ForAll boolean sameRequester) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 8));
        Peer target = Peer.number(8);
        Map<Long, Peer> requesters = new LinkedHashMap<>();
        for (int request = 0; request < requests; request++) {
            Peer requester = Peer.number(sameRequester ? 2 : 2 + request);
            Actions relayed = member.receive(requester, requester.pingReq(5, target));
            Pinged relay = Pinged.in(relayed, "P7");
            requesters.put(relay.seq(), requester);
        }
        demandEqual("P7", "relayed Pings with a number of their own:", requests, requesters.size());
        requesters.forEach(
                (seq, requester) -> demandAck(member.receive(target, target.ack(seq)), requester, 5, target));
        requesters.keySet().forEach(seq -> {
            Actions repeated = member.receive(target, target.ack(seq));
            demand("P7", repeated.sends().isEmpty(), "no message, since this Ack was forwarded before", repeated);
        });
    }

    @Property(tries = 12)
    @Check(rules = {"P7", "P6"})
    void aRelayForwardsOnlyTheTargetsAnswer(@ForAll @IntRange(min = 4, max = 8) int impostor) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 8));
        Peer requester = Peer.number(2);
        Peer target = Peer.number(3);
        Actions relayed = member.receive(requester, requester.pingReq(5, target));
        Pinged relay = Pinged.in(relayed, "P7");
        demandEqual("P7", "a relayed Ping to", target, relay.target());
        Peer other = Peer.number(impostor);
        Actions wrong = member.receive(other, other.ack(relay.seq()));
        demand(
                "P7",
                wrong.sends().isEmpty(),
                "no message, since the Ack is from " + other + ", which was not pinged",
                wrong);
        demandAck(member.receive(target, relay.ack()), requester, 5, target);
    }

    @Property(tries = 12)
    @Check(rules = "P7")
    void aRelayPingsOnlyWhomItHoldsActive(@ForAll Optional<MemberState> held) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 2));
        Peer requester = Peer.number(2);
        Peer target = Peer.number(3);
        held.ifPresent(state -> member.receive(requester, Peer.gossip(target.claim(state, 0))));
        Actions relayed = member.receive(requester, requester.pingReq(5, target));
        List<String> expected = held.filter(Active::is).isPresent() ? List.of("node3") : List.of();
        demandEqual(
                "P7",
                "for a target that is " + held.map(MemberState::toString).orElse("unknown") + ", a Ping to",
                expected,
                relayed.receivers(Ping.class));
        Peer newcomer = Peer.number(4);
        Actions told = member.receive(requester, requester.pingReq(6, newcomer, newcomer.alive(0)));
        demandEqual(
                "P7",
                "for a target that the PingReq itself says to be ALIVE, a Ping to",
                List.of("node4"),
                told.receivers(Ping.class));
    }

    @Property(tries = 40)
    @Check(rules = "R1")
    void noInputBreaksAMember(@ForAll("inputs") List<Input> script) {
        SoloMember member = SoloMember.start(PATIENT);
        member.learns(Peer.numbers(2, 5));
        demandEqual(
                "R1",
                "members in allMembers() after a Sync:",
                5,
                member.allMembers().size());
        script.forEach(input -> input.play(member));
        Peer own = member.self();
        member.receive(own, own.ping(1, own.alive(0)));
        member.receive(Peer.number(3), Peer.sync());
        member.bootstrap(List.of());
        Peer asker = Peer.number(2);
        demandAck(member.receive(asker, asker.ping(7)), asker, 7, own);
    }

    @Provide
    Arbitrary<List<Input>> inputs() {
        return Input.scripts(3);
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefusedAndChangesNothing() {
        SoloMember member = SoloMember.start().settledAmong(Peer.numbers(2, 4));
        Address address = Peer.number(2).address();
        List<Member> before = member.allMembers();
        demandRefused(member, "bootstrap(null)", protocol -> protocol.bootstrap(null));
        demandRefused(
                member, "bootstrap([address, null])", protocol -> protocol.bootstrap(Arrays.asList(address, null)));
        demandRefused(
                member,
                "handleMessage(null, …)",
                protocol -> protocol.handleMessage(null, Peer.number(2).ping(1)));
        demandRefused(member, "handleMessage(…, null)", protocol -> protocol.handleMessage(address, null));
        demandRefused(member, "isAlive(null)", protocol -> protocol.isAlive(null));
        demandRefused(member, "metadata(null)", protocol -> protocol.metadata(null));
        demandEqual("R1", "members after the calls with null, as before", before, member.allMembers());
        Actions tick = member.answeredTick();
        demand("R1", tick.claimsAbout(member.self()).isEmpty(), "no news about node1 after the calls with null", tick);
    }

    static void demandRefused(SoloMember member, String call, Consumer<MembershipProtocol> refused) {
        String found = "no exception";
        try {
            refused.accept(member.protocol());
        } catch (UnsupportedOperationException notWrittenYet) {
            throw notWrittenYet;
        } catch (RuntimeException thrown) {
            found = thrown.getClass().getSimpleName();
        }
        demandEqual("R1", call + " to throw", "NullPointerException", found);
    }

    private static void demandAck(Actions actions, Peer receiver, long seq, Peer from) {
        List<GossipMessage> messages = actions.to(receiver);
        boolean right = messages.size() == 1
                && messages.get(0) instanceof Ack ack
                && ack.seq() == seq
                && ack.from().equals(from.id());
        demand(
                from.id().value().equals("node1") ? "P3" : "P7",
                right,
                "one message to " + receiver + ": Ack " + seq + " from " + from,
                messages.isEmpty() ? actions : Wording.list(messages, Wording::of));
    }

    private static Peer anotherThan(Peer peer) {
        return peer.equals(Peer.number(2)) ? Peer.number(3) : Peer.number(2);
    }

    @Example
    @Check(rules = "R1")
    void aForgottenTargetBreaksNothing() {
        SoloMember member = SoloMember.start(GossipConfig.defaults().withDeadRetention(MILLISECOND));
        member.learns(Peer.numbers(2, 5));
        Peer target = Pinged.in(member.tick(), "P1").target();
        member.receive(Peer.number(9), Peer.gossip(target.dead(0)));
        member.advance(MILLISECOND.multipliedBy(2));
        member.tick();
        Actions later = member.advance(member.config().probeInterval().multipliedBy(2));
        boolean asked = later.messages(PingReq.class).stream()
                .anyMatch(request -> request.target().equals(target.id()));
        demand("R1", !asked, "no PingReq for the forgotten " + target, later);
        Peer asker = anotherThan(target);
        demandAck(member.receive(asker, asker.ping(7)), asker, 7, member.self());
    }

    /** A relay serves two requesters with the same number, and one of them twice. */
    @Example
    @Check(rules = {"P2", "P3", "P7"})
    void everyOrderServesEachRequesterOnce() {
        GossipConfig config = GossipConfig.defaults();
        AtomicInteger forwarded = new AtomicInteger();
        new ScheduleSearch(Cluster.SEARCHED_EVENTS, 1).explore(schedule -> {
            Cluster cluster = new Cluster(
                    schedule,
                    Cluster.talkative(3, 0),
                    Invariants.promptAcks(),
                    Invariants.forwardedAcks(config),
                    Invariants.increasingSequenceNumbers());
            cluster.introduceAll().act(running -> {
                running.deliver(1, 2, new PingReq(7, running.id(1), running.id(3), List.of()));
                running.deliver(3, 2, new PingReq(7, running.id(3), running.id(1), List.of()));
                running.deliver(1, 2, new PingReq(8, running.id(1), running.id(3), List.of()));
            });
            cluster.runForSeconds(1);
            cluster.sent()
                    .filter(sent -> sent.message() instanceof Ack ack
                            && !ack.from().value().equals(sent.from()))
                    .forEach(sent -> forwarded.incrementAndGet());
        });
        demand("P7", forwarded.get() > 0, "the relay to forward Acks", "none");
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"P2", "P3", "P6", "P7", "P8", "R1"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(3, history);
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = "R1")
    void noHistoryBreaksAMember(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandNoCrash(history);
    }
}
