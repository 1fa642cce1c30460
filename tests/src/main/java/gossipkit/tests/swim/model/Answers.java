package gossipkit.tests.swim.model;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.harness.Wording;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** P3, J1 and J2: the messages whose receiver the call names. */
final class Answers {

    private final View view;
    private final Findings findings;

    Answers(View view, Findings findings) {
        this.view = view;
        this.findings = findings;
    }

    /** P3: a Ping has come, or a PingReq for the member itself. */
    void judgeAck(Address from, long seq, MemberId asker, Sends sends) {
        List<Send> acks = sends.take(Ack.class);
        if (from.equals(view.self().address())) {
            return;
        }
        if (acks.size() == 1
                && acks.get(0).to().equals(from)
                && acks.get(0).message() instanceof Ack ack
                && ack.seq() == seq
                && view.isSelf(ack.from())) {
            sends.demandAccusation(acks.get(0), asker, Clause.T7);
            if (view.hasLeft()) {
                sends.demandOwnClaim(acks.get(0), Clause.L2);
            }
        } else {
            findings.add(
                    view.hasLeft() ? Clause.L2 : Clause.P3,
                    "one Ack " + seq + " from " + view.self().id() + " to " + Wording.receiver(from),
                    Wording.ofAll(acks));
        }
    }

    /** J2: a SyncRequest has come. */
    void judgeSync(Address from, MemberId asker, Sends sends) {
        List<Send> syncs = sends.take(Sync.class);
        if (from.equals(view.self().address()) || syncs.isEmpty() && view.hasLeft()) {
            return;
        }
        if (syncs.size() != 1 || !syncs.get(0).to().equals(from)) {
            findings.add(Clause.J2, "one Sync to " + Wording.receiver(from), Wording.ofAll(syncs));
            return;
        }
        sends.demandAccusation(syncs.get(0), asker, Clause.T7);
        if (!view.hasLeft()) {
            judgeWholeView(syncs.get(0).message(), asker);
        }
    }

    private void judgeWholeView(GossipMessage sync, MemberId asker) {
        Set<MemberId> told = sync.updates().stream().map(MemberUpdate::id).collect(Collectors.toSet());
        for (Member member : view.all()) {
            boolean secret = view.isDeadStranger(member.id());
            if (!secret && !told.contains(member.id())) {
                findings.add(Clause.G1_WHOLE_VIEW, Wording.of(member) + " in the Sync", "a Sync without it");
            } else if (secret && told.contains(member.id()) && !member.id().equals(asker)) {
                findings.add(
                        Clause.M4,
                        "no " + member.id() + " in the Sync, since it was " + member.state() + " when first heard of",
                        member);
            }
        }
    }

    /** J1. */
    void judgeBootstrap(List<Address> seeds, Sends sends) {
        Member self = view.self();
        SyncRequest request = new SyncRequest(self.id(), List.of(self.toUpdate()));
        List<Send> expected = seeds.stream()
                .distinct()
                .filter(seed -> !seed.equals(self.address()) && !view.hasLeft())
                .map(seed -> new Send(seed, request))
                .toList();
        List<Send> found = sends.take(SyncRequest.class);
        Clause clause = view.hasLeft() ? Clause.L1 : Clause.J1;
        Optional<Send> wrong =
                found.stream().filter(send -> !send.message().equals(request)).findFirst();
        if (wrong.isPresent() && !view.hasLeft()) {
            findings.add(clause, text(request), text((SyncRequest) wrong.get().message()));
        } else if (found.size() != expected.size() || !found.containsAll(expected)) {
            List<String> asked = receivers(found);
            findings.add(
                    clause,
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
}
