package gossipkit.tests.swim.page;

import static gossipkit.tests.swim.page.Expectations.expect;

import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.CheckStep;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Demands;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The settings and steps that the properties of the first page share. */
final class Steps {

    static final GossipConfig DEFAULTS = GossipConfig.defaults();
    /** With these settings, no suspect dies while a property runs. */
    static final GossipConfig PATIENT = DEFAULTS.withSuspicionMultiplier(10_000);

    static final Duration MOMENT = Duration.ofMillis(1);
    static final Peer NODE1 = Peer.number(1);

    /** Long enough for a member that sends one claim in each period, and the most-sent one first. */
    private static final int SPREADING_PERIODS_PER_MEMBER = 20;

    /** Two rounds among six members, since a newcomer may wait for the next round. */
    private static final int TICKS_UNTIL_PING_MAX = 10;

    private Steps() {}

    /** node1's entry in its own view. */
    static MemberUpdate ownClaim(Scene scene) {
        return Demands.demandPresent("V1.sorted-by-id", "node1 in its own view", scene.member.ownClaim());
    }

    /** A claim about node1, which has no metadata. */
    static MemberUpdate aboutNode1(MemberState state, long incarnation) {
        return new MemberUpdate(NODE1.id(), state, incarnation, NODE1.address(), Map.of());
    }

    /** The one Ping of a tick; the property fails if there is none, or more. */
    static Pinged pingIn(Actions tick) {
        return Pinged.in(tick, Statement.PING.id);
    }

    /** The one Ping that a PingReq from that peer causes; the property fails if there is none, or more. */
    static Pinged relayedPing(Scene scene, Peer requester, PingReq request) {
        return Pinged.in(scene.receive(requester, request), Statement.RELAY.id);
    }

    /** Ticks until that active member is pinged. All others answer at once. */
    static void ticksUntilPinged(Scene scene, Peer member) {
        for (int tick = 0; tick < TICKS_UNTIL_PING_MAX; tick++) {
            Pinged ping = pingIn(scene.nextTick());
            if (ping.target().equals(member)) {
                return;
            }
            scene.answer(ping);
        }
        String none = "none in " + TICKS_UNTIL_PING_MAX + " ticks";
        throw CheckStep.now().blame(new RuleBroken(Statement.PING.id, "a Ping to " + member, none));
    }

    static List<MemberUpdate> view(SoloMember member) {
        return member.allMembers().stream().map(Member::toUpdate).toList();
    }

    /** Those claims, but for the ones about the company's extras. */
    static List<MemberUpdate> withoutExtras(List<MemberUpdate> claims) {
        return claims.stream().filter(claim -> !Company.isExtra(claim.id())).toList();
    }

    /** The claims about {@code subject} in the messages to {@code receiver}, each once. */
    static List<MemberUpdate> claimsTo(Peer receiver, Peer subject, Actions actions) {
        return actions.to(receiver).stream()
                .flatMap(message -> message.updates().stream())
                .filter(claim -> claim.id().equals(subject.id()))
                .distinct()
                .toList();
    }

    /** The sorted names of those peers, as {@link Actions#receivers} has them. */
    static List<String> names(List<Peer> peers) {
        return peers.stream()
                .map(peer -> Wording.receiver(peer.address()))
                .sorted()
                .toList();
    }

    /** The Acks to that peer, without their claims. */
    static List<Ack> acksTo(Peer receiver, Actions actions) {
        return actions.to(receiver).stream()
                .filter(Ack.class::isInstance)
                .map(Ack.class::cast)
                .map(ack -> new Ack(ack.seq(), ack.from(), List.of()))
                .toList();
    }

    /** Fails unless the receiver gets that Ack. If there is one Ack, the failure names the field that differs. */
    static void expectAck(Actions actions, Peer receiver, Ack ack) {
        if (actions.count(Ack.class) == 1) {
            Ack sent = actions.messages(Ack.class).getFirst();
            (ack.from().equals(NODE1.id()) ? Statement.ACK : Statement.RELAY).judge(() -> {
                expect("the seq of the Ack", sent.seq()).isEqualTo(ack.seq());
                expect("the field from of the Ack", sent.from()).isEqualTo(ack.from());
            });
            Statement.ADDRESS_OF_ACK.judge(() -> expect("the receivers of an Ack", actions.receivers(Ack.class))
                    .isEqualTo(names(List.of(receiver))));
        }
        expect("the Acks to " + Wording.receiver(receiver.address()), acksTo(receiver, actions))
                .isEqualTo(List.of(ack));
    }

    /** For a change that the view shows: only its report can be wrong. */
    static void expectReports(String what, List<MembershipChange> reports, List<MembershipChange> due) {
        Statement.REPORT.judge(() -> expect(what, reports).isEqualTo(due));
    }

    /**
     * Fails unless a claim about the {@link Scene#memberWithPast} is stored and reported if it wins, and otherwise changes
     * nothing. The view tells what node1 believed before, since it need not have forgotten a dead member.
     *
     * @param arrival brings the claim
     * @return the member
     */
    static Peer expectMerge(Scene scene, MemberState state, long incarnation, Function<MemberUpdate, Actions> arrival) {
        Peer peer = scene.memberWithPast();
        Optional<MemberUpdate> before = scene.member.belief(peer).map(Member::toUpdate);
        MemberUpdate claim = peer.claim(state, incarnation);
        MemberUpdate winner = before.filter(old -> !claim.supersedes(old)).orElse(claim);

        Actions actions = arrival.apply(claim);

        Statement.MERGE.judge(() -> expectInView(scene, winner));
        Optional<MemberState> oldState = before.map(MemberUpdate::state);
        if (oldState.equals(Optional.of(winner.state()))) {
            expectReports("the reports", actions.changes(), List.of());
        } else if (before.isPresent() || Active.is(state)) {
            expectReports("the reports", actions.changes(), List.of(new MembershipChange(peer.id(), oldState, state)));
        }
        return peer;
    }

    /** Fails unless node1's view has that claim. */
    static void expectInView(Scene scene, MemberUpdate claim) {
        Optional<MemberUpdate> held = view(scene.member).stream()
                .filter(one -> one.id().equals(claim.id()))
                .findFirst();
        scene.log.judgeEntry(
                claim.id(),
                claim.state(),
                () -> expect("the claim about " + claim.id() + " in the view", held)
                        .isEqualTo(claim));
    }

    static void expectState(Scene scene, Peer peer, MemberState state, String when) {
        scene.log.judgeEntry(
                peer.id(),
                state,
                () -> expect("the state of " + peer + " " + when, scene.member.state(peer))
                        .isEqualTo(state));
    }

    /** Fails unless a later period sends each claim, while all Pings are answered. */
    static void expectToSpread(Scene scene, MemberUpdate... claims) {
        expectToSpread(scene, unsent -> false, claims);
    }

    /**
     * Waits until a period has sent each claim, and returns the excused ones that none has sent. Telling the suspect is
     * not enough. In company any message will do, because the answers to the company may use up all sends.
     */
    static List<MemberUpdate> expectToSpread(Scene scene, Predicate<MemberUpdate> isExcused, MemberUpdate... claims) {
        List<MemberUpdate> unsent = new ArrayList<>(List.of(claims));
        unsent.removeIf(scene::hasToldCompany);
        boolean isQuiet = scene.isQuiet();
        Predicate<MemberUpdate> needsOthers = claim -> isQuiet && claim.state() == MemberState.SUSPECT;
        scene.watch((message, actions) -> {
            for (Send send : actions.sends()) {
                unsent.removeIf(claim -> send.message().updates().contains(claim)
                        && !(needsOthers.test(claim) && send.to().equals(claim.address())));
            }
        });
        scene.answeredTick();
        scene.dismissCompany();
        int periods = SPREADING_PERIODS_PER_MEMBER * scene.member.allMembers().size();
        for (int period = 1; period < periods && !unsent.isEmpty(); period++) {
            scene.answeredTick();
        }
        List<MemberUpdate> missing = unsent.stream().filter(isExcused.negate()).toList();
        if (!missing.isEmpty()) {
            MemberUpdate claim = missing.getFirst();
            String receiver = needsOthers.test(claim) ? " to another member than the suspect" : "";
            throw CheckStep.now()
                    .blame(new RuleBroken(
                            "M4.winner-is-queued",
                            "a tick that sends " + Wording.of(claim) + receiver,
                            "none in " + periods + " periods"));
        }
        return unsent;
    }

    /** Fails unless a relayed Ping and a probe that are open during the event end as they do without it. */
    static void expectPingsToOutlast(Scene scene, Runnable event) {
        Peer silent = pingIn(scene.nextTick()).target();
        Peer target = scene.otherThan(silent);
        Pinged relayed = relayedPing(scene, scene.node4, scene.node4.pingReq(7, target));

        event.run();

        expectAck(scene.receive(target, relayed.ack()), scene.node4, target.ack(7));
        scene.answeredTick();
        expectState(scene, silent, MemberState.SUSPECT, "at probeInterval");
    }
}
