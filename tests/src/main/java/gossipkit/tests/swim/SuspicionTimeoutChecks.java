package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandEqual;
import static gossipkit.tests.swim.harness.Demands.demandPresent;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Claim;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.Invariants;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Task 4: whoever does not answer is suspected, told so, and given time to refute. */
@Checks("suspicion_timeout")
public class SuspicionTimeoutChecks {

    private static final Duration MILLISECOND = Duration.ofMillis(1);
    private static final GossipConfig PATIENT = GossipConfig.defaults().withSuspicionMultiplier(200);

    @Property(tries = 10)
    @Check(rules = "P5")
    void silenceMakesASuspect(@ForAll @IntRange(min = 2, max = 9) int other) {
        SoloMember member = SoloMember.start();
        Peer silent = Peer.number(other);
        member.learns(List.of(silent));
        member.tick();
        member.nextTick();
        demandEqual("P5", "a period after the Ping, " + silent, Optional.of(MemberState.SUSPECT), member.state(silent));
    }

    @Property(tries = 20)
    @Check(rules = {"P5", "T1"})
    void suspicionComesAtTheEndOfThePeriodNotEarlier(@ForAll @IntRange(min = 2, max = 7) int others) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, others + 1));
        Peer target = Pinged.in(member.tick(), "P1").target();
        member.advance(member.config().probeInterval().minus(MILLISECOND));
        demandEqual(
                "P5", "before the period has ended, " + target, Optional.of(MemberState.ALIVE), member.state(target));
        member.nextTick();
        demandEqual(
                "T1", "when the period has ended, " + target, Optional.of(MemberState.SUSPECT), member.state(target));
    }

    /** What is heard of the target between the Ping and the end of the period. */
    public enum Heard {
        NOTHING(MemberState.SUSPECT, 0),
        SUSPECT_TOO(MemberState.SUSPECT, 0),
        ALIVE_AGAIN(MemberState.ALIVE, 1),
        SUSPECT_AGAIN(MemberState.SUSPECT, 1),
        DEAD(MemberState.DEAD, 0),
        LEFT(MemberState.LEFT, 0);

        private final MemberState state;
        private final long renewals;

        Heard(MemberState state, long renewals) {
            this.state = state;
            this.renewals = renewals;
        }
    }

    @Property(tries = 30)
    @Check(rules = "P5")
    void onlyTheIncarnationThatWasPingedIsSuspected(
            @ForAll Heard heard, @ForAll boolean soonForgotten, @ForAll boolean oftenRenewed) {
        Duration retention =
                soonForgotten ? MILLISECOND : GossipConfig.defaults().deadRetention();
        SoloMember member = SoloMember.start(GossipConfig.defaults().withDeadRetention(retention));
        long pinged = oftenRenewed ? Claim.BEYOND_INT : 0;
        member.learns(Peer.numbers(2, 5), pinged);
        Peer target = Pinged.in(member.tick(), "P1").target();
        Actions period = member.advance(member.config().probeTimeout().plus(MILLISECOND));
        if (heard != Heard.NOTHING) {
            member.receive(Peer.number(9), Peer.gossip(target.claim(heard.state, pinged + heard.renewals)));
        }
        period = period.and(member.nextTick());
        long changes = period.changes().stream()
                .filter(change -> change.member().equals(target.id()))
                .distinct()
                .count();
        // The dead may be forgotten by now.
        Optional<String> held = member.belief(target)
                .filter(belief -> Active.is(belief.state()))
                .map(Wording::of);
        demandEqual(
                "P5",
                "what node1 holds of " + target + " at the end of the period, unless it is DEAD or LEFT:",
                Optional.of(Wording.of(target.claim(heard.state, pinged + heard.renewals)))
                        .filter(expected -> Active.is(heard.state)),
                held);
        demandEqual(
                "P5",
                "changes of " + target + " that node1 makes when the period ends:",
                heard == Heard.NOTHING ? 1L : 0L,
                changes);
    }

    @Property(tries = 30)
    @Check(rules = "T2")
    void theTimeToRefuteGrowsWithTheCluster(
            @ForAll @IntRange(min = 1, max = 20) int others,
            @ForAll @IntRange(min = 2, max = 5) int timeoutTenths,
            @ForAll @IntRange(min = 6, max = 9) int multiplier,
            @ForAll @IntRange(max = 20) int dead,
            @ForAll boolean byHearsay) {
        Duration timeout = Duration.ofMillis(100L * timeoutTenths);
        SoloMember member = SoloMember.start(
                GossipConfig.defaults().withProbeTimeout(timeout).withSuspicionMultiplier(multiplier));
        member.learns(Peer.numbers(2, others + 1));
        Peer.numbers(31, 30 + dead).forEach(peer -> member.receive(Peer.number(9), Peer.gossip(peer.dead(0))));
        Actions suspicion;
        if (byHearsay) {
            suspicion =
                    member.receive(Peer.number(9), Peer.gossip(Peer.number(2).suspect(0)));
        } else {
            member.tick();
            suspicion = member.nextTick();
        }
        demandTimer(suspicion, Active.suspicionTime(member, others));
    }

    @Property(tries = 20)
    @Check(rules = "T2")
    void everySuspicionHasATimer(@ForAll Optional<MemberState> before, @ForAll boolean renewed) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 5));
        Peer suspect = Peer.number(6);
        before.ifPresent(state -> member.receive(Peer.number(2), Peer.gossip(suspect.claim(state, 0))));
        Duration time = Active.suspicionTime(member, 5);
        demandTimer(member.receive(Peer.number(2), Peer.gossip(suspect.suspect(1))), time);
        if (renewed) {
            member.advance(time.dividedBy(2));
            demandTimer(member.receive(Peer.number(2), Peer.gossip(suspect.suspect(2))), time);
        }
    }

    @Property(tries = 20)
    @Check(rules = "T4")
    void hearingASuspicionAgainChangesNothing(
            @ForAll @IntRange(min = 1, max = 4) int repeats, @ForAll boolean silentToo) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 5));
        Peer suspect = Peer.number(5);
        Duration time = Active.suspicionTime(member, 4);
        demandTimer(member.receive(Peer.number(2), Peer.gossip(suspect.suspect(0))), time);
        Duration step = time.dividedBy(repeats + 1L);
        for (int repeat = 0; repeat < repeats; repeat++) {
            pass(member, step, silentToo);
            Actions again = member.receive(Peer.number(3), Peer.gossip(suspect.suspect(0)));
            demand(
                    "T4",
                    !again.timers().contains(time),
                    "no second timer of " + time.toMillis() + " ms for the same suspicion",
                    again);
        }
    }

    /** Time passes, with a tick in each period if the member probes; nobody answers. */
    static void pass(SoloMember member, Duration time, boolean probing) {
        Duration end = member.now().plus(time);
        Duration period = member.config().probeInterval();
        while (probing && member.now().plus(period).compareTo(end) <= 0) {
            member.advance(period);
            member.tick();
        }
        member.advance(end.minus(member.now()));
    }

    @Property(tries = 10)
    @Check(rules = "T6")
    void aBareAckDoesNotClearASuspicion(@ForAll @IntRange(min = 2, max = 8) int periods) {
        SoloMember member = SoloMember.start(PATIENT);
        member.learns(Peer.numbers(2, 3));
        Peer suspect = Peer.number(3);
        member.receive(Peer.number(2), Peer.gossip(suspect.suspect(0)));
        member.answeredTicks(periods);
        demandEqual(
                "T6",
                "after Acks without a refutation, " + suspect,
                Optional.of(MemberState.SUSPECT),
                member.state(suspect));
    }

    @Property(tries = 10)
    @Check(rules = "T6")
    void everyPingToASuspectCarriesTheSuspicion(
            @ForAll @IntRange(min = 1, max = 4) int maxPiggyback, @ForAll boolean relayed) {
        SoloMember member = SoloMember.start(PATIENT.withMaxPiggyback(maxPiggyback));
        member.learns(Peer.numbers(2, 6));
        Peer suspect = Peer.number(6);
        Peer requester = Peer.number(2);
        member.receive(requester, Peer.gossip(suspect.suspect(0)));
        Actions all = Actions.NONE;
        for (int period = 0; period < 40; period++) {
            Actions actions = relayed
                    ? member.receive(requester, requester.pingReq(period, suspect))
                            .and(member.answeredTick())
                    : member.answeredTick();
            demandCarried("T6", actions, suspect, Ping.class, suspect.suspect(0), !relayed);
            all = all.and(actions);
        }
        demand("T6", !all.to(suspect).isEmpty(), "a Ping to " + suspect + " in 40 ticks", all);
    }

    @Property(tries = 24)
    @Check(rules = {"T7", "G2"})
    void theAccusedAreToldInEveryAnswer(
            @ForAll Accusation accusation, @ForAll boolean stranger, @ForAll Answer answer, @ForAll boolean crowded) {
        SoloMember member = SoloMember.start(PATIENT.withMaxPiggyback(1));
        member.settledAmong(Peer.numbers(2, stranger ? 4 : 5));
        Peer accused = Peer.number(5);
        member.receive(Peer.number(2), Peer.gossip(accused.claim(accusation.state, 1)));
        MemberUpdate claim = demandPresent("T7", "node1 to remember " + accused, member.belief(accused))
                .toUpdate();
        // The dead may be forgotten in a tick.
        member.answeredTicks(Active.is(accusation.state) ? 30 : 0);
        if (crowded) {
            member.learns(Peer.numbers(10, 12));
        }
        Actions actions = answer.ask(member, accused);
        List<GossipMessage> answers = actions.to(accused);
        demand("T7", !answers.isEmpty() || answer == Answer.FORWARDED_ACK, "an answer to " + accused, actions);
        demand(
                "T7",
                answers.stream().allMatch(message -> message.updates().contains(claim)),
                Wording.of(claim) + " in the answer to " + accused,
                Wording.list(answers, Wording::of));
    }

    /** What a member may be accused of. */
    public enum Accusation {
        SUSPECT(MemberState.SUSPECT),
        DEAD(MemberState.DEAD),
        LEFT(MemberState.LEFT);

        private final MemberState state;

        Accusation(MemberState state) {
            this.state = state;
        }
    }

    /** The messages that answer a member. */
    public enum Answer {
        ACK,
        FORWARDED_ACK,
        SYNC;

        private Actions ask(SoloMember member, Peer accused) {
            return switch (this) {
                case ACK -> member.receive(accused, accused.ping(3));
                case SYNC -> member.receive(accused, accused.syncRequest());
                case FORWARDED_ACK -> {
                    Peer target = Peer.number(2);
                    Pinged relay = Pinged.in(member.receive(accused, accused.pingReq(3, target)), "P7");
                    yield member.receive(target, relay.ack());
                }
            };
        }
    }

    private static void demandCarried(
            String rule,
            Actions actions,
            Peer receiver,
            Class<? extends GossipMessage> kind,
            MemberUpdate claim,
            boolean mayBeNone) {
        List<GossipMessage> messages =
                actions.to(receiver).stream().filter(kind::isInstance).toList();
        boolean carried =
                messages.stream().allMatch(message -> message.updates().contains(claim));
        demand(
                rule,
                carried && (mayBeNone || !messages.isEmpty()),
                Wording.of(claim) + " in every Ping to " + receiver,
                messages.isEmpty() ? actions : Wording.list(messages, Wording::of));
    }

    private static void demandTimer(Actions actions, Duration delay) {
        demand(
                "T2",
                actions.timers().contains(delay),
                "a timer of " + delay.toMillis() + " ms for the new suspicion",
                actions);
    }

    @Property(tries = 8)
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
                Invariants.nobodySuspected("P5"));
        cluster.introduceAll().runForSeconds(20).demandAllAlive("P5");
    }

    @Property(tries = 8)
    @Check(rules = {"P5", "T1"})
    void everybodySuspectsACrashedMember(
            @ForAll @IntRange(min = 2, max = 6) int members, @ForAll @IntRange(max = 1000) int seed) {
        GossipConfig patient =
                GossipConfig.defaults().withFanout(members).withSuspicionMultiplier(PATIENT.suspicionMultiplier());
        Cluster cluster =
                new Cluster(Cluster.calm(members, seed).withConfig(patient), Invariants.suspicionBeforeDeath());
        cluster.introduceAll().runForSeconds(3).act(running -> running.crash(members));
        cluster.runForSeconds(2L * members + 2);
        for (int viewer = 1; viewer < members; viewer++) {
            Optional<MemberState> held = cluster.belief(viewer, members).map(Member::state);
            cluster.demandOf(
                    members,
                    "P5",
                    !held.equals(Optional.of(MemberState.ALIVE)),
                    "node" + viewer + " to suspect the crashed node" + members,
                    held.map(MemberState::toString).orElse("nothing known of node" + members));
        }
        demand(
                "T1",
                !cluster.changesTo(MemberState.SUSPECT).isEmpty(),
                "a report that node" + members + " is SUSPECT",
                "no such report");
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"P5", "T1", "T2", "T6", "T7"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(4, history);
    }
}
