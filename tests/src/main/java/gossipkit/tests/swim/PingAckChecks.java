package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.sim.ScheduleSearch;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.HeldObjects;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.Invariants;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import gossipkit.tests.swim.history.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Task 3: answer Pings, take Acks, and relay for others. */
@Checks(value = "ping_ack", builtIn = true)
public class PingAckChecks {

    private static final int TASK = 3;
    private static final Duration MILLISECOND = Duration.ofMillis(1);
    private static final int RELAYS_OF_A_PERIOD = 10;
    private static final int FEW_PERIODS = 3;
    /** P8 allows two. */
    private static final int PERIODS_TO_FORGET = 4;

    @Property(tries = 10)
    @Check(rules = "P3")
    void pingIsAnsweredWithAnAck(@ForAll @IntRange(min = 2, max = 9) int sender, @ForAll @IntRange(max = 99) int seq) {
        SoloMember member = SoloMember.start();
        Peer asker = Peer.number(sender);
        member.learns(List.of(asker));
        demandAck(member.receive(asker, asker.ping(seq)), asker, seq, member.self());
    }

    @Property(tries = 3)
    @Check(rules = "P6")
    void anAckEndsTheProbe(@ForAll @IntRange(min = 1, max = 4) int others, @ForAll boolean afterManyProbes) {
        Scene scene = Scene.start().learns(Peer.numbers(2, others + 1));
        // Otherwise a member that never probes would pass.
        Pinged first = scene.probe();
        scene.receive(first.target(), first.ack());
        scene.answeredTicks(afterManyProbes ? 132 : 2);

        scene.expect(() -> assertThat(scene.others(MemberState.ALIVE))
                .as("other members that are ALIVE after answering each Ping")
                .hasSize(others));
    }

    @Property(tries = 4)
    @Check(rules = "P7")
    void aRelayForwardsTheAnswer(@ForAll boolean tickBetween) {
        Scene scene = Scene.start().learns(Peer.numbers(2, 4)).answeredTicks(1);
        Duration timeout = scene.config().probeTimeout();
        Duration untilTick = tickBetween ? timeout.dividedBy(2) : Duration.ZERO;
        scene.pass(tickBetween ? scene.config().probeInterval().minus(untilTick) : Duration.ZERO);
        Pinged relay = relay(scene);
        scene.answeredTicks(tickBetween ? 1 : 0).pass(timeout.minus(untilTick).minus(MILLISECOND));
        scene.receive(relay.target(), relay.ack());
        scene.receive(relay.target(), relay.ack());

        scene.expect(() -> assertThat(scene.actions().receivers(Ack.class))
                .as("the receivers of a forwarded Ack")
                .containsOnly("node2"));
    }

    @Property(tries = 10)
    @Check(rules = "P8")
    void answersThatAreTooLateAreNotForwarded(@ForAll @IntRange(min = 3, max = 6) int periods) {
        SoloMember member = SoloMember.start();
        Scene scene = Scene.start(member).learns(Peer.numbers(2, 4)).answeredTicks(1);
        Pinged relay = relay(scene);
        scene.answeredTicks(periods);
        if (couldCleanUp(member)) {
            Actions late = scene.receive(relay.target(), relay.ack());
            scene.expect(() -> assertThat(late.receivers(Ack.class))
                    .as("the receivers of an Ack that came too late")
                    .isEmpty());
        }
    }

    @Example
    @Check(rules = "P8")
    void nothingIsKeptOfPingsThatAreOver() {
        SoloMember member = SoloMember.start();
        Scene scene = Scene.start(member).learns(Peer.numbers(2, 4)).answeredTicks(1);
        relayFor(scene, 0, FEW_PERIODS);
        OptionalLong few = member.heldObjects();
        int more = 9 * FEW_PERIODS;
        relayFor(scene, FEW_PERIODS, more);
        try {
            HeldObjects.demandBounded(
                    "P8.nothing-is-kept",
                    "node1",
                    few,
                    member.heldObjects(),
                    more,
                    more + " more periods of probes and relays");
        } catch (RuleBroken growth) {
            if (couldCleanUp(member) && !ignoresProbeTimer(member)) {
                throw growth;
            }
        }
    }

    /** P8 lets timers remove what is old. So a member with timers is judged once it has written handleTimer. */
    private static boolean couldCleanUp(SoloMember member) {
        return !member.hasSkippedTimer();
    }

    /** A handleTimer that does nothing about an unanswered Ping may still be an empty stub. */
    private static boolean ignoresProbeTimer(SoloMember member) {
        return member.nextTick().all().stream().anyMatch(ScheduleTimer.class::isInstance)
                && member.advance(member.config().probeTimeout()).all().isEmpty();
    }

    /** In each period the member probes once and relays several Pings, of which half are answered. */
    private static void relayFor(Scene scene, int firstPeriod, int periods) {
        Peer requester = Peer.number(2);
        for (int period = firstPeriod; period < firstPeriod + periods; period++) {
            for (int number = 0; number < RELAYS_OF_A_PERIOD; number++) {
                PingReq request = requester.pingReq((long) period * RELAYS_OF_A_PERIOD + number, Peer.number(3));
                Pinged relay = Pinged.in(scene.receive(requester, request), "P7.target-is-pinged");
                if (number % 2 == 0) {
                    scene.receive(relay.target(), relay.ack());
                }
            }
            scene.answeredTicks(1);
        }
        scene.answeredTicks(PERIODS_TO_FORGET);
    }

    @Property(tries = 12)
    @Check(
            rules = {"P7", "P3"},
            direct = true)
    void aRelayPingsOnlyWhomItHoldsActive(@ForAll Optional<MemberState> held) {
        Scene scene = Scene.start().learns(Peer.numbers(2, 2));
        Peer requester = Peer.number(2);
        Peer target = Peer.number(3);
        held.ifPresent(state -> scene.hears(target.claim(state, 0)));
        Actions first = scene.receive(requester, requester.pingReq(5, target));
        scene.receive(requester, requester.pingReq(6, target, target.alive(1)));
        scene.receive(requester, requester.pingReq(7, scene.self()));

        scene.expect(
                "P7",
                () -> assertThat(first.sends(Ping.class))
                        .as("Pings for the first PingReq")
                        .hasSize(held.filter(Active::is).isPresent() ? 1 : 0));
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefusedAndChangesNothing() {
        Scene scene = Scene.start().passNulls().learns(Peer.numbers(2, 4));
        List<MemberUpdate> before = scene.view();

        scene.passNulls();

        scene.expect(() ->
                assertThat(scene.view()).as("the view after calls with null").isEqualTo(before));
    }

    private static void demandAck(Actions actions, Peer receiver, long seq, Peer from) {
        List<Send> acks = actions.sends(Ack.class);
        String expected = Wording.withSenders(List.of(new Send(receiver.address(), from.ack(seq))));
        demand("P3.ping-is-answered", !acks.isEmpty(), expected, "no Ack");
        boolean right = actions.to(receiver).stream()
                .anyMatch(message -> message instanceof Ack ack
                        && ack.seq() == seq
                        && ack.from().equals(from.id()));
        demand("P3.ack-fields", right, expected, Wording.withSenders(acks));
    }

    /** The member is asked by node2 to ping node3. */
    private static Pinged relay(Scene scene) {
        Peer requester = Peer.number(2);
        return Pinged.in(scene.receive(requester, requester.pingReq(900, Peer.number(3))), "P7.target-is-pinged");
    }

    /** The second tick comes early, which no history does. */
    @Example
    @Check(rules = "R1")
    void aForgottenTargetBreaksNothing() {
        SoloMember member = SoloMember.start(GossipConfig.defaults().withDeadRetention(MILLISECOND))
                .forTask(TASK)
                .among(Peer.numbers(2, 5));
        Peer target = Pinged.in(member.tick(), "P1.one-ping-per-tick").target();
        member.receive(Peer.number(9), Peer.gossip(target.dead(0)));
        member.advance(MILLISECOND.multipliedBy(2));
        member.tick();
        member.passUntil(member.now().plus(member.config().probeInterval().multipliedBy(2)), timer -> {
            member.setClock(timer.due());
            demandNoPingReq(member, target, member.fire(timer.name()));
        });
        Peer asker = Peer.number(9);
        demandAck(member.receive(asker, asker.ping(7)), asker, 7, member.self());
    }

    /** The member may not have forgotten the target, or not even have stored its death. Its view shows what to blame. */
    private static void demandNoPingReq(SoloMember member, Peer target, Actions actions) {
        if (actions.messages(PingReq.class).stream()
                .noneMatch(request -> request.target().equals(target.id()))) {
            return;
        }
        Optional<MemberState> held = member.state(target);
        String expected = "no PingReq for " + target + ", which is ";
        demand("R1.forgotten-target", held.isPresent(), expected + "not in allMembers()", actions);
        MemberState state = held.orElseThrow();
        demand("P4.target-has-changed", Active.is(state), expected + state + " in allMembers()", actions);
        throw new RuleBroken(
                "M1.greater-claim-wins",
                target + " DEAD or forgotten, after the claim " + Wording.of(target.dead(0)),
                target + " " + state + " in allMembers(), and a PingReq for it");
    }

    /** A relay serves two requesters with the same number, and one of them twice. */
    @Example
    @Check(rules = {"P2", "P3", "P7"})
    void everyOrderServesEachRequesterOnce() {
        GossipConfig config = GossipConfig.defaults();
        AtomicInteger forwarded = new AtomicInteger();
        new ScheduleSearch(Cluster.SHORT_SEARCH_EVENTS, 1).explore(schedule -> {
            Cluster cluster = Cluster.forTask(
                    TASK,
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
        demand(
                "P7.each-request-is-served",
                forwarded.get() > 0,
                "the relay node2 to forward the Acks of its targets",
                "no forwarded Ack");
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"P2", "P3", "P6", "P7", "P8", "R1"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(TASK, history);
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = "R1")
    void noHistoryBreaksAMember(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandNoCrash(history);
    }
}
