package gossipkit.tests.swim.page;

import static gossipkit.tests.swim.page.Expectations.expect;

import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.CheckStep;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private Steps() {}

    /** A claim about node1, which has no metadata. */
    static MemberUpdate aboutNode1(MemberState state, long incarnation) {
        return new MemberUpdate(NODE1.id(), state, incarnation, NODE1.address(), Map.of());
    }

    /** The one Ping among the actions; the property fails if there is none, or more. */
    static Pinged pingIn(Actions actions) {
        return Pinged.in(actions, "P1.one-ping-per-tick");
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

    static void expectAck(Actions actions, Peer receiver, Ack ack) {
        expect("the Acks to " + Wording.receiver(receiver.address()), acksTo(receiver, actions))
                .isEqualTo(List.of(ack));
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
        Pinged relayed = pingIn(scene.receive(scene.node4, scene.node4.pingReq(7, target)));

        event.run();

        expectAck(scene.receive(target, relayed.ack()), scene.node4, target.ack(7));
        scene.answeredTick();
        expectState(scene, silent, MemberState.SUSPECT, "at probeInterval");
    }
}
