package gossipkit.tests.swim.model;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Wording;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Part of the SWIM model: judges Acks (rule P3), Syncs (J2), bootstrap (J1) and refuting incarnations (S1). */
final class AnswerJudge {

    private final ModelledView view;
    private final Referee referee;

    AnswerJudge(ModelledView view, Referee referee) {
        this.view = view;
        this.referee = referee;
    }

    void judgeAck(Address from, long seq, MemberId asker, SentMessages sends) {
        judgeAck(from, seq, asker, sends, Clause.P3_PING_IS_ANSWERED);
    }

    void judgeRequestForItself(Address from, PingReq request, SentMessages sends) {
        List<Send> pings = sends.take(Ping.class);
        if (!pings.isEmpty()) {
            Clause.P3_PING_REQ_FOR_ITSELF.note(
                    referee,
                    "no Ping, since " + request.target() + " is the target of the PingReq itself",
                    Wording.withSenders(pings));
        }
        judgeAck(from, request.seq(), request.from(), sends, Clause.P3_PING_REQ_FOR_ITSELF);
    }

    /** @param answered the clause to blame if the number of Acks is not 1 */
    private void judgeAck(Address from, long seq, MemberId asker, SentMessages sends, Clause answered) {
        List<Send> acks = sends.take(Ack.class);
        if (from.equals(view.self().address())) {
            return;
        }
        if (Actions.isOneAck(acks, seq, view.self().id()) && acks.get(0).to().equals(from)) {
            sends.demandAccusation(acks.get(0), asker, Clause.T7);
            if (view.hasLeft()) {
                sends.demandOwnClaim(acks.get(0), Clause.L2_ACK_CARRIES_LEFT);
            }
        } else {
            Send expected = new Send(from, new Ack(seq, view.self().id(), List.of()));
            Clause broken = acks.size() == 1 ? Clause.P3_ACK_FIELDS : answered;
            (view.hasLeft() ? Clause.L2_ACK_CARRIES_LEFT : broken)
                    .note(
                            referee,
                            Wording.withSenders(List.of(expected)),
                            acks.isEmpty() ? "no Ack" : Wording.withSenders(acks));
        }
    }

    void judgeSync(Address from, MemberId asker, SentMessages sends) {
        List<Send> syncs = sends.take(Sync.class);
        if (from.equals(view.self().address()) || syncs.isEmpty() && view.hasLeft()) {
            return;
        }
        if (syncs.size() != 1 || !syncs.get(0).to().equals(from)) {
            Clause.J2.note(
                    referee,
                    "one Sync to " + Wording.receiver(from) + ", where the SyncRequest came from",
                    syncs.isEmpty() ? "no Sync" : Wording.ofAll(syncs));
            return;
        }
        sends.demandAccusation(syncs.get(0), asker, Clause.T7);
        if (!view.hasLeft()) {
            judgeWholeView(syncs.get(0).message(), asker);
        }
    }

    private void judgeWholeView(GossipMessage sync, MemberId asker) {
        Set<MemberId> listed = sync.updates().stream().map(MemberUpdate::id).collect(Collectors.toSet());
        for (Member member : view.all()) {
            boolean mustBeOmitted = view.isDeadStranger(member.id());
            if (!mustBeOmitted && !listed.contains(member.id())) {
                (view.isSelf(member.id()) ? Clause.G1_SYNC_HAS_OWN_CLAIM : Clause.G1_SYNC_HAS_WHOLE_VIEW)
                        .note(referee, Wording.of(member) + " in the Sync", "a Sync without it: " + Wording.of(sync));
            } else if (mustBeOmitted
                    && listed.contains(member.id())
                    && !member.id().equals(asker)) {
                Clause.M4_DEAD_STRANGER_IS_NOT_PASSED_ON.note(
                        referee,
                        "no " + member.id() + " in the Sync, since the first claim about it was " + member.state(),
                        Wording.of(member) + " in the Sync");
            }
        }
    }

    void judgeBootstrap(List<Address> seeds, SentMessages sends) {
        Member self = view.self();
        SyncRequest request = new SyncRequest(self.id(), List.of(self.toUpdate()));
        List<Send> expected = seeds.stream()
                .distinct()
                .filter(seed -> !seed.equals(self.address()) && !view.hasLeft())
                .map(seed -> new Send(seed, request))
                .toList();
        List<Send> found = sends.take(SyncRequest.class);
        Optional<Send> wrong =
                found.stream().filter(send -> !send.message().equals(request)).findFirst();
        if (view.hasLeft() && !found.isEmpty()) {
            Clause.L1_LATER_CALLS_DO_NOTHING.note(
                    referee, "no SyncRequest from bootstrap after leave", Wording.ofAll(found));
        } else if (wrong.isPresent()) {
            Clause.J1_OWN_CLAIM_ONLY.note(
                    referee, text(request), text((SyncRequest) wrong.get().message()));
        } else if (found.contains(new Send(self.address(), request))) {
            Clause.J1_NOT_THE_OWN_ADDRESS.note(
                    referee,
                    "no SyncRequest to the seed " + self.address() + ", the address of " + self.id() + " itself",
                    "SyncRequests to " + Wording.ofAny(receivers(found)));
        } else if (found.size() != expected.size() || !found.containsAll(expected)) {
            List<String> asked = receivers(found);
            Clause.J1_EACH_SEED_ONCE.note(
                    referee,
                    "SyncRequests to " + Wording.against(receivers(expected), asked),
                    Wording.against(asked, receivers(expected)));
        }
    }

    private static String text(SyncRequest request) {
        return "a SyncRequest from " + request.from() + " with "
                + Wording.list(request.updates(), Wording::withAddress);
    }

    private static List<String> receivers(List<Send> sends) {
        return sends.stream().map(send -> Wording.receiver(send.to())).sorted().toList();
    }

    /**
     * Looks for a refutation whose incarnation is too low to beat any received claim about the member (classic mistake
     * B). Ignores old claims, which may come from the queue, and copies of received ones, which may come from a merge.
     */
    void judgeRaisedIncarnation(Member before, List<MemberUpdate> claims, Call call) {
        MemberUpdate lowest = claims.stream()
                .filter(claim -> view.isSelf(claim.id()))
                .min(Comparator.comparingLong(MemberUpdate::incarnation))
                .orElseThrow();
        call.actions().claimsAbout(new Peer(before.id(), before.address())).stream()
                .filter(said -> said.state() == MemberState.ALIVE && !claims.contains(said))
                .map(MemberUpdate::incarnation)
                .max(Comparator.naturalOrder())
                .filter(said -> said > before.incarnation() && said <= lowest.incarnation())
                .ifPresent(said -> Symptom.LOSING_REFUTATION.note(
                        referee,
                        Clause.S1_ONE_ABOVE_THE_CLAIM,
                        before.id() + " ALIVE@" + view.self().incarnation() + " to refute " + Wording.of(lowest),
                        before.id() + " ALIVE@" + said + ", which does not win over that claim"));
    }
}
