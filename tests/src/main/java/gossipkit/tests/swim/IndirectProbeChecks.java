package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandEqual;
import static gossipkit.tests.swim.harness.Demands.demandPresent;

import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.MemberState;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Subject;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.Invariants;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Task 5: before it suspects a silent member, a member asks others to try. */
@Checks("indirect_probe")
public class IndirectProbeChecks {

    private static final GossipConfig PATIENT = GossipConfig.defaults().withSuspicionMultiplier(1000);

    @Property(tries = 10)
    @Check(rules = "P4")
    void silenceAsksTheRelays(@ForAll @IntRange(min = 1, max = 4) int relays) {
        SoloMember member = SoloMember.start(GossipConfig.defaults().withIndirectProbes(relays));
        member.learns(Peer.numbers(2, 6));
        Pinged ping = Pinged.in(member.tick(), "P1");
        List<PingReq> requests = member.advance(member.config().probeTimeout()).messages(PingReq.class);
        demandEqual("P4", "PingReqs after probeTimeout:", relays, requests.size());
        boolean forTarget = requests.stream()
                .allMatch(request -> request.target().equals(ping.target().id()));
        demand("P4", forTarget, "PingReqs for " + ping.target() + ", which has not answered", requests);
    }

    @Property(tries = 40)
    @Check(rules = "P4")
    void relaysAreDistinctAliveOthers(
            @ForAll @IntRange(min = 1, max = 5) int relays, @ForAll @Size(min = 1, max = 7) List<MemberState> states) {
        SoloMember member = SoloMember.start(PATIENT.withIndirectProbes(relays));
        member.learns(Peer.numbers(2, states.size() + 2));
        for (int index = 0; index < states.size(); index++) {
            member.receive(Peer.number(9), Peer.gossip(Peer.number(index + 2).claim(states.get(index), 1)));
        }
        Pinged ping = Pinged.in(member.tick(), "P1");
        List<String> candidates = Peer.numbers(2, states.size() + 2).stream()
                .filter(peer -> member.state(peer).equals(Optional.of(MemberState.ALIVE)))
                .map(Peer::toString)
                .filter(name -> !name.equals(ping.target().toString()))
                .toList();
        Optional<MemberState> held = member.state(ping.target());
        Actions timeout = member.advance(member.config().probeTimeout());
        List<String> asked = timeout.receivers(PingReq.class);
        demandEqual("P4", "PingReqs after probeTimeout:", Math.min(relays, candidates.size()), asked.size());
        demandEqual("P4", "different receivers of these PingReqs:", asked.size(), new TreeSet<>(asked).size());
        demand("P4", candidates.containsAll(asked), "PingReqs only to " + candidates + ", which are ALIVE", asked);
        for (PingReq request : timeout.messages(PingReq.class)) {
            PingReq expected =
                    new PingReq(ping.seq(), member.self().id(), ping.target().id(), request.updates());
            demandEqual("P4", "a PingReq with the seq of the Ping:", expected, request);
        }
        if (!asked.isEmpty()) {
            demandEqual("P4", "while the relays try, " + ping.target(), held, member.state(ping.target()));
        }
    }

    /** Each run asks 1 of 5 others. One of them is never asked in 150 runs with probability 5 x (4/5)^150 at most. */
    @Example
    @Check(rules = "P4", falseAlarm = 1.5e-14)
    void everyoneIsAskedSometimes() {
        TreeSet<String> asked = new TreeSet<>();
        for (int run = 0; run < 150; run++) {
            SoloMember member = SoloMember.start(GossipConfig.defaults().withIndirectProbes(1), run);
            member.learns(Peer.numbers(2, 6));
            member.tick();
            asked.addAll(member.advance(member.config().probeTimeout()).receivers(PingReq.class));
        }
        demandEqual("P4", "relays asked in 150 runs:", "[node2, node3, node4, node5, node6]", asked.toString());
    }

    @Property(tries = 12)
    @Check(rules = "P4")
    void withoutARelayTheTargetIsSuspectedAtOnce(@ForAll @Size(max = 4) List<Unfit> others) {
        SoloMember member = SoloMember.start(PATIENT);
        for (int index = 0; index < others.size(); index++) {
            member.receive(
                    Peer.number(9),
                    Peer.gossip(Peer.number(index + 3)
                            .claim(MemberState.valueOf(others.get(index).name()), 1)));
        }
        Peer target = Peer.number(2);
        member.learns(List.of(target));
        pingUntil(member, target);
        Actions timeout = member.advance(member.config().probeTimeout());
        Optional<MemberState> held = member.state(target);
        demand(
                "P4",
                held.isPresent() && held.get() != MemberState.ALIVE,
                target + " to be SUSPECT at probeTimeout, since nobody can relay",
                held);
        demand("P4", timeout.sends(PingReq.class).isEmpty(), "no PingReq, since nobody can relay", timeout);
    }

    /** Members that cannot be relays. */
    public enum Unfit {
        SUSPECT,
        DEAD,
        LEFT
    }

    private static void pingUntil(SoloMember member, Peer target) {
        for (int tick = 0; tick < 20; tick++) {
            Pinged ping = Pinged.in(member.nextTick(), "P1");
            if (ping.target().equals(target)) {
                return;
            }
            member.receive(ping.target(), ping.ack());
        }
        demand("P1", false, "a Ping to " + target + " within 20 ticks", "none");
    }

    @Property(tries = 20)
    @Check(rules = {"P4", "P6"})
    void oneAnswerThroughARelayIsEnough(@ForAll @IntRange(min = 1, max = 499) int laterMillis) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 6));
        Pinged ping = Pinged.in(member.tick(), "P1");
        Peer target = ping.target();
        Actions timeout = member.advance(member.config().probeTimeout());
        demandEqual(
                "P4",
                "PingReqs after probeTimeout:",
                3,
                timeout.sends(PingReq.class).size());
        Peer relay = demandPresent(
                "P4",
                "a PingReq to a known member",
                Peer.at(timeout.sends(PingReq.class).get(0).to()));
        member.advance(Duration.ofMillis(laterMillis));
        member.receive(relay, ping.ack());
        Actions end = member.nextTick();
        demandEqual(
                "P6",
                "after its Ack came through a relay, " + target,
                Optional.of(MemberState.ALIVE),
                member.state(target));
        demand(
                "P6",
                end.changes().isEmpty(),
                "no change at the end of the period, since " + target + " has answered",
                end);
    }

    @Property(tries = 12)
    @Check(rules = "P6")
    void anAckThatDoesNotFitIsIgnored(@ForAll boolean fromAnother, @ForAll @IntRange(min = 1, max = 1000) int apart) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 5));
        Pinged ping = Pinged.in(member.tick(), "P1");
        Peer target = ping.target();
        Peer another = target.equals(Peer.number(2)) ? Peer.number(3) : Peer.number(2);
        Peer sender = fromAnother ? another : target;
        for (long wrong : fromAnother ? List.of(0L) : List.of(-(long) apart, (long) apart)) {
            member.receive(sender, sender.ack(ping.seq() + wrong));
        }
        member.nextTick();
        Optional<MemberState> held = member.state(target);
        demand(
                "P6",
                held.isPresent() && held.get() != MemberState.ALIVE,
                target + " to be SUSPECT after the period, since the Ack did not fit its Ping",
                held);
    }

    @Property(tries = 12)
    @Check(rules = "P4")
    void nobodyIsAskedAboutATargetThatHasMovedOn(@ForAll MovedOn news) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 6));
        Peer target = Pinged.in(member.tick(), "P1").target();
        MemberState state = news == MovedOn.RENEWED ? MemberState.ALIVE : MemberState.valueOf(news.name());
        member.receive(Peer.number(9), Peer.gossip(target.claim(state, news == MovedOn.RENEWED ? 1 : 0)));
        Actions timeout = member.advance(member.config().probeTimeout());
        demand(
                "P4",
                timeout.sends(PingReq.class).isEmpty(),
                "no PingReq for " + target + ", since newer news of it has come",
                timeout);
        Actions next = member.nextTick().and(member.advance(member.config().probeTimeout()));
        demandEqual(
                "P4",
                "PingReqs for the next target:",
                3,
                next.sends(PingReq.class).size());
    }

    /** What may have become of a target. */
    public enum MovedOn {
        DEAD,
        LEFT,
        RENEWED
    }

    @Property(tries = 8)
    @Check(rules = {"P4", "P7"})
    void aBrokenLinkIsBridged(@ForAll @IntRange(min = 3, max = 6) int members, @ForAll @IntRange(max = 1000) int seed) {
        Cluster cluster = new Cluster(Cluster.talkative(members, seed), Invariants.nobodySuspected("P4"));
        cluster.introduceAll().runForSeconds(3).act(running -> {
            running.cut(1, 2);
            running.cut(2, 1);
        });
        cluster.runForSeconds(20).demandAllAlive("P4");
    }

    /**
     * With loss 0.05 a probe through three relays fails with probability (1 - 0.95^2) (1 - 0.95^4)^3 = 0.00062, so more
     * than 12 of 1,000 fail with probability 2.3e-13 at most. Without relays (0.0975) at most 12 of 1,000 fail with
     * probability 2e-29. That none needs a relay has probability 0.9025^1000: 3e-45.
     */
    @Example
    @Check(rules = "P4", falseAlarm = 2.3e-13)
    void lossIsSeldomMistakenForDeath() {
        SoloMember member = SoloMember.start(PATIENT);
        member.learns(Peer.numbers(2, 20));
        SplittableRandom network = new SplittableRandom(Subject.seedFor("loss"));
        int requests = 0;
        int suspicions = 0;
        for (int probe = 0; probe < 1000; probe++) {
            Actions tick = member.nextTick();
            Pinged ping = Pinged.in(tick, "P1");
            if (arrive(2, network)) {
                member.receive(ping.target(), ping.ack());
            }
            Actions timeout = member.advance(member.config().probeTimeout());
            requests += timeout.sends(PingReq.class).size();
            for (Send request : timeout.sends(PingReq.class)) {
                if (arrive(4, network)) {
                    member.receive(request.to(), ping.ack());
                }
            }
            for (MembershipChange suspicion : tick.and(timeout).changes()) {
                long refutation = ++suspicions;
                Peer.named(suspicion.member().value())
                        .ifPresent(suspect -> member.receive(suspect, Peer.gossip(suspect.alive(refutation))));
            }
        }
        demand(
                "P4",
                suspicions <= 12,
                "at most 12 suspicions in 1,000 probes, with one message in twenty lost",
                suspicions);
        demand("P4", requests > 0, "PingReqs for the probes that were lost", "none");
    }

    /** Whether so many messages in a row arrive, if one in twenty is lost. */
    private static boolean arrive(int messages, SplittableRandom network) {
        return network.nextDouble() < StrictMath.pow(0.95, messages);
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"P4", "P6"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(5, history);
    }
}
