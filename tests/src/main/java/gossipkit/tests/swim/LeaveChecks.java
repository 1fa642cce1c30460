package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandEqual;

import gossipkit.sim.ScheduleSearch;
import gossipkit.sim.SimulationSettings;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Change;
import gossipkit.tests.swim.harness.Claim;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.Input;
import gossipkit.tests.swim.harness.Input.Kind;
import gossipkit.tests.swim.harness.Invariants;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Task 9: a member says goodbye, and stays gone. */
@Checks("leave")
public class LeaveChecks {

    @Property(tries = 10)
    @Check(rules = "L1")
    void theGoodbyeIsAnnounced(@ForAll @IntRange(min = 2, max = 9) int other) {
        SoloMember member = SoloMember.start();
        member.learns(List.of(Peer.number(other)));
        Actions actions = member.leave();
        demandEqual("L1", "Gossip to", List.of("node" + other), actions.receivers(Gossip.class));
        List<MemberState> told = actions.claimsAbout(member.self()).stream()
                .map(MemberUpdate::state)
                .toList();
        demandEqual("L1", "states of node1 in that Gossip", List.of(MemberState.LEFT), told);
    }

    @Property(tries = 15)
    @Check(rules = "L1")
    void theGoodbyeHasAHigherIncarnation(@ForAll @IntRange(max = 3) int renewals) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 4));
        for (int renewal = 0; renewal < renewals; renewal++) {
            member.updateMetadata("key" + renewal, "value");
        }
        Map<String, String> metadata = member.metadata(member.self()).orElse(Map.of());
        long before = member.incarnation();
        Actions actions = member.leave();
        Peer self = member.self();
        MemberUpdate goodbye = new MemberUpdate(self.id(), MemberState.LEFT, before + 1, self.address(), metadata);
        demandEqual("L1", "what node1 holds of itself after leave:", Optional.of(goodbye), member.ownClaim());
        demand("L1", actions.claimsAbout(self).contains(goodbye), Wording.of(goodbye) + " in a message", actions);
        demandEqual("L1", "isAlive(node1) after leave", false, member.protocol().isAlive(self.id()));
        List<String> alive =
                member.aliveMembers().stream().map(one -> one.id().value()).toList();
        demandEqual("L1", "aliveMembers() after leave", List.of("node2", "node3", "node4"), alive);
    }

    @Example
    @Check(rules = {"L1", "L2"})
    void afterTheGoodbyeNothingStarts() {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 5));
        demand("L1", !member.leave().sends().isEmpty(), "Gossip from leave", "nothing");
        Optional<Member> left = member.belief(member.self());
        Actions again = member.leave()
                .and(member.updateMetadata("role", "leader"))
                .and(member.bootstrap(List.of(Peer.number(2).address())));
        demand(
                "L1",
                again.sends().isEmpty() && again.changes().isEmpty(),
                "no message and no change from leave, updateMetadata and bootstrap, once node1 has left",
                again);
        for (int tick = 0; tick < 4; tick++) {
            Actions actions = member.nextTick();
            demand(
                    "L2",
                    actions.sends().isEmpty() && actions.changes().isEmpty(),
                    "no message and no change from a tick after leave",
                    actions);
        }
        demandEqual("L1", "what node1 holds of itself, as right after leave:", left, member.belief(member.self()));
    }

    @Property(tries = 10)
    @Check(rules = "L2")
    void theGoodbyeIsRepeatedToWhoeverAsks(@ForAll @IntRange(min = 1, max = 60) int pings, @ForAll boolean asRelayed) {
        SoloMember member = SoloMember.start(GossipConfig.defaults().withMaxPiggyback(1));
        member.learns(Peer.numbers(2, 4));
        Peer asker = Peer.number(3);
        // There is room for one claim, and the suspicion would be another one for the asker (G2).
        member.receive(Peer.number(2), Peer.gossip(asker.suspect(0)));
        member.leave();
        for (int ping = 0; ping < pings; ping++) {
            GossipMessage question = asRelayed ? asker.pingReq(ping, member.self()) : asker.ping(ping);
            Actions actions = member.receive(asker, question);
            demandEqual("L2", "an Ack to", List.of("node3"), actions.receivers(Ack.class));
            demandEqual(
                    "L2",
                    "the state of node1 in that Ack",
                    Optional.of(MemberState.LEFT),
                    actions.claimsAbout(member.self()).stream().findFirst().map(MemberUpdate::state));
        }
    }

    @Property(tries = 30)
    @Check(rules = "L2")
    void theGoodbyeIsDefended(
            @ForAll MemberState state, @ForAll @IntRange(min = -2, max = 4) int above, @ForAll boolean stranger) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 7));
        member.updateMetadata("role", "leader");
        member.leave();
        Peer from = Peer.number(stranger ? 9 : 2);
        MemberUpdate rumour = member.self().claim(state, Math.max(0, member.incarnation() + above));
        Actions actions = member.receive(from, Peer.gossip(rumour));
        long incarnation = member.incarnation();
        demand(
                "L2",
                incarnation > rumour.incarnation() || above <= 0,
                "an incarnation of node1 above " + rumour.incarnation() + ", to outbid " + Wording.of(rumour),
                incarnation);
        demandEqual(
                "L2",
                "after " + Wording.of(rumour) + " was claimed, node1",
                Optional.of(MemberState.LEFT),
                member.state(member.self()));
        if (above > 0) {
            boolean told = actions.to(from).size() == 1
                    && actions.to(from)
                            .get(0)
                            .updates()
                            .containsAll(member.ownClaim().stream().toList());
            demand("L2", told, "one message to " + from + " that says again that node1 has LEFT", actions);
        } else {
            demand(
                    "L2",
                    actions.sends().isEmpty(),
                    "no message, since LEFT of node1 wins over " + Wording.of(rumour),
                    actions);
        }
    }

    @Property(tries = 40)
    @Check(rules = "L2")
    void nothingBringsBackWhoHasLeft(@ForAll(supplier = Input.Scripts.class) List<Input> script) {
        SoloMember member = SoloMember.start();
        Peer self = member.self();
        member.learns(Peer.numbers(2, Claim.PEER_MAX));
        member.answeredTick();
        member.leave();
        for (Input input : script) {
            Actions actions = input.play(member);
            demandEqual("L2", "after " + input + ", node1", Optional.of(MemberState.LEFT), member.state(self));
            boolean gone = actions.claimsAbout(self).stream().allMatch(claim -> claim.state() == MemberState.LEFT);
            demand("L2", gone, "no claim that node1 is back", actions);
            boolean silent = input.kind() != Kind.TICK && input.kind() != Kind.TIME
                    || actions.sends().isEmpty();
            demand("L2", silent, "no message from a tick or a timer after leave", actions);
        }
    }

    @Example
    @Check(rules = "L2")
    void openProbesAreDropped() {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 5));
        Pinged ping = Pinged.in(member.tick(), "P1");
        demand("L1", !member.leave().sends().isEmpty(), "Gossip from leave", "nothing");
        Actions later = member.nextTick().and(member.nextTick());
        demand("L2", later.sends(PingReq.class).isEmpty(), "no PingReq after leave", later);
        demandEqual(
                "L2",
                "after leave, " + ping.target() + ", which has not answered",
                Optional.of(MemberState.ALIVE),
                member.state(ping.target()));
    }

    @Property(tries = 8)
    @Check(rules = {"L1", "L2"})
    void everybodyKnowsWhoHasLeft(
            @ForAll @IntRange(min = 2, max = 6) int members,
            @ForAll @IntRange(max = 1000) int seed,
            @ForAll boolean switchedOff) {
        Cluster cluster = new Cluster(Cluster.talkative(members, seed));
        cluster.introduceAll().runFor(Duration.ofMillis(300)).act(running -> running.leave(1));
        cluster.runForSeconds(2);
        if (switchedOff) {
            cluster.act(running -> running.crash(1));
        }
        cluster.runForSeconds(20);
        List<MemberId> others = Peer.numbers(2, members).stream().map(Peer::id).toList();
        demandEqual("L1", "members that report node1 LEFT:", others, thatReport(cluster, MemberState.LEFT));
        demandEqual("L2", "members that report node1 SUSPECT:", List.of(), thatReport(cluster, MemberState.SUSPECT));
    }

    /** The members that have reported that node1 is now in that state. */
    private static List<MemberId> thatReport(Cluster cluster, MemberState state) {
        return cluster.changesTo(state).stream()
                .filter(change -> change.about().equals(Peer.number(1).id()))
                .map(Change::member)
                .distinct()
                .sorted()
                .toList();
    }

    @Property(tries = 10)
    @Check(rules = {"P8", "L2"})
    void nothingIsForwardedLongAfterTheGoodbye(
            @ForAll boolean askedBefore, @ForAll @IntRange(min = 3, max = 6) int periods) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 4));
        member.answeredTick();
        Peer requester = Peer.number(2);
        Peer target = Peer.number(3);
        PingReq request = requester.pingReq(70, target);
        Actions asked = askedBefore ? member.receive(requester, request) : Actions.NONE;
        demand("L1", !member.leave().sends().isEmpty(), "Gossip from leave", "nothing");
        asked = askedBefore ? asked : member.receive(requester, request);
        for (int period = 0; period < periods; period++) {
            member.nextTick();
        }
        for (Ping relayed : asked.messages(Ping.class)) {
            Actions late = member.receive(target, target.ack(relayed.seq()));
            demand("P8", late.to(requester).isEmpty(), "no Ack forwarded " + periods + " periods later", late);
        }
    }

    /** A member refutes a rumour and leaves soon after, while the others probe it. */
    @Example
    @Check(rules = {"L1", "L2"})
    void everyOrderEndsInTheGoodbye() {
        SimulationSettings settings = Cluster.talkative(3, 0);
        new ScheduleSearch(Cluster.SEARCHED_EVENTS, 0).explore(schedule -> {
            Cluster cluster = new Cluster(
                    schedule, settings, Invariants.noReturnAfterLeaving(), Invariants.onlyGreaterClaimsWin());
            cluster.introduceAll().act(running -> {
                running.deliver(1, 3, Peer.gossip(Peer.number(3).suspect(0)));
                running.at(Duration.ofMillis(500), () -> running.leave(3));
            });
            cluster.runForSeconds(1);
            demand(
                    "L1",
                    !cluster.changesTo(MemberState.LEFT).isEmpty(),
                    "a report that node3 is LEFT",
                    "no such report");
        });
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"P8", "L1", "L2"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(9, history);
    }
}
