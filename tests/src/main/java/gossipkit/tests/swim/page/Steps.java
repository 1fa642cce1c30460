package gossipkit.tests.swim.page;

import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings and steps that the properties of the first page share. */
final class Steps {

    static final GossipConfig DEFAULTS = GossipConfig.defaults();
    /** With these settings, no suspect dies while a property runs. */
    static final GossipConfig PATIENT = DEFAULTS.withSuspicionMultiplier(10_000);

    static final Duration MOMENT = Duration.ofMillis(1);
    static final Peer NODE1 = Peer.number(1);
    static final Peer NODE2 = Peer.number(2);
    static final Peer NODE3 = Peer.number(3);
    static final Peer NODE4 = Peer.number(4);

    /** Long enough for a member that sends one claim in each period, and the most-sent one first. */
    private static final int SPREADING_PERIODS_MAX = 60;

    private Steps() {}

    /** node1 in a cluster of so many ALIVE members. A timer that stops at the TODO of a later task does nothing. */
    static SoloMember member(int task, GossipConfig config, int members) {
        return SoloMember.start(config).forTask(task).among(Peer.numbers(2, members));
    }

    /** A Gossip from node2 brings those claims. */
    static Actions hear(SoloMember member, MemberUpdate... claims) {
        return member.receive(NODE2, Peer.gossip(claims));
    }

    /** A claim about node1, which has no metadata. */
    static MemberUpdate aboutNode1(MemberState state, long incarnation) {
        return new MemberUpdate(NODE1.id(), state, incarnation, NODE1.address(), Map.of());
    }

    /** The one Ping among the actions; the property fails if there is none, or more. */
    static Pinged pingIn(Actions actions) {
        return Pinged.in(actions, "P1.one-ping-per-tick");
    }

    /** What the member's view says of that peer. */
    static Optional<MemberUpdate> claimAbout(Peer peer, SoloMember member) {
        return member.belief(peer).map(Member::toUpdate);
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
        return peers.stream().map(Peer::toString).sorted().toList();
    }

    /** Fails unless a later tick sends that claim, while all Pings are answered. Telling the suspect is not enough. */
    static void expectToSpread(SoloMember member, MemberUpdate claim) {
        boolean isSuspicion = claim.state() == MemberState.SUSPECT;
        for (int period = 0; period < SPREADING_PERIODS_MAX; period++) {
            for (Send send : member.answeredTick().sends()) {
                if (send.message().updates().contains(claim)
                        && !(isSuspicion && send.to().equals(claim.address()))) {
                    return;
                }
            }
        }
        throw new RuleBroken(
                "M4.winner-is-queued",
                "a tick that sends " + Wording.of(claim) + (isSuspicion ? " to another member than the suspect" : ""),
                "none in " + SPREADING_PERIODS_MAX + " periods");
    }
}
