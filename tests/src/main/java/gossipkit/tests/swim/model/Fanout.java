package gossipkit.tests.swim.model;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.Member;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.harness.Wording;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** G3, G4 and S2: who gets Gossip. */
final class Fanout {

    private final GossipConfig config;
    private final View view;
    private final NewsQueue queue;
    private final Findings findings;

    Fanout(GossipConfig config, View view, NewsQueue queue, Findings findings) {
        this.config = config;
        this.view = view;
        this.queue = queue;
        this.findings = findings;
    }

    /** G4: after {@code updateMetadata} or {@code leave}. */
    void judgeAnnouncement(Sends sends) {
        judgeAnnouncement(sends.take(Gossip.class), config.fanout(), config.fanout(), sends);
    }

    /** S2 and G4: after a claim from that address that the member refutes. */
    void judgeRefutation(Address from, Sends sends) {
        List<Send> gossips = sends.take(Gossip.class);
        gossips.removeIf(send -> send.to().equals(from));
        if (from.equals(view.self().address())) {
            judgeAnnouncement(gossips, config.fanout() - 1, config.fanout(), sends);
            return;
        }
        Clause clause = view.hasLeft() ? Clause.L2 : Clause.S2;
        List<Send> answers =
                sends.all().stream().filter(send -> send.to().equals(from)).toList();
        if (answers.isEmpty()) {
            findings.add(
                    clause,
                    Wording.of(view.self()) + " in a message to " + Wording.receiver(from),
                    Wording.ofAll(sends.all()));
        } else if (answers.size() == 1) {
            sends.demandOwnClaim(answers.get(0), clause);
        }
        judgeAnnouncement(gossips, config.fanout() - 1, config.fanout() - 1, sends);
    }

    /** S3 and S4: a message with nothing to refute gets no refutation, not even an old one. */
    void judgeNoRefutation(Address from, List<MemberUpdate> claims, Sends sends) {
        for (Send send : sends.all()) {
            if (send.message() instanceof Gossip gossip
                    && send.to().equals(from)
                    && gossip.updates().contains(view.ownClaim())
                    && !view.hasLeft()) {
                MergeBlame.ofAnswer(claims, view.self())
                        .ifPresent(clause ->
                                findings.add(clause, "no Gossip, since there is nothing to refute", Wording.of(send)));
            }
        }
    }

    private void judgeAnnouncement(List<Send> gossips, int placesMin, int placesMax, Sends sends) {
        List<Member> candidates = view.activeOthers();
        for (Send send : sends.all()) {
            if (!gossips.contains(send)) {
                candidates.removeIf(member -> member.address().equals(send.to()));
            }
        }
        // A member that is answered at another address than the view has may be a candidate or not.
        long sure = candidates.stream()
                .filter(member -> !sends.isAddressee(member.id()))
                .count();
        if (gossips.size() < Math.min(placesMin, sure) || gossips.size() > Math.min(placesMax, candidates.size())) {
            findings.add(
                    Clause.G4,
                    "Gossip with " + Wording.of(view.self()) + " to " + Math.min(placesMin, sure) + " of "
                            + Wording.list(candidates, member -> member.id().value()),
                    "to " + gossips.size() + ": " + Wording.list(gossips, send -> Wording.receiver(send.to())));
        }
        judgeReceivers(gossips, view.activeOthers(), Clause.G4);
        gossips.forEach(send -> sends.demandOwnClaim(send, Clause.G4));
    }

    /**
     * G3: the Gossip of a tick, once the queue has counted what the tick sends.
     *
     * @param candidates the others that were ALIVE or SUSPECT when the tick began
     * @param replaced the claims that the tick has replaced: the newer ones need not be in its messages yet
     */
    void judgeTick(List<Send> gossips, List<Member> candidates, List<MemberUpdate> replaced, Sends sends, Call call) {
        int contacts = sends.all().size();
        if (gossips.stream().anyMatch(send -> send.message().updates().isEmpty())) {
            findings.add(Clause.G3, "no Gossip without updates", Wording.ofAll(gossips));
        } else if (contacts > config.fanout()) {
            findings.add(Clause.G3, "no more messages in a tick than fanout, " + config.fanout(), contacts);
        } else if (contacts < Math.min(config.fanout(), view.clusterSize() - 1)) {
            List<MemberUpdate> queued = new ArrayList<>(queue.surelyQueued());
            replaced.forEach(old -> queued.removeIf(claim -> claim.id().equals(old.id())));
            if (call.actions().carryNews()) {
                queue.passedOver(queued, Math.min(config.fanout(), view.clusterSize() - 1), call);
            } else {
                queue.judgeEmpty(queued, candidates.size() + 1 - view.clusterSize());
            }
        }
    }

    /** @param clause demands that they are distinct */
    void judgeReceivers(List<Send> gossips, List<Member> active, Clause clause) {
        Set<Address> receivers = new HashSet<>();
        for (Send send : gossips) {
            if (!receivers.add(send.to())) {
                findings.add(
                        clause, "Gossip to distinct members", Wording.list(gossips, one -> Wording.receiver(one.to())));
            } else if (active.stream().noneMatch(member -> member.address().equals(send.to()))) {
                findings.add(
                        Clause.G5,
                        "Gossip only to the addresses that the view has for ALIVE and SUSPECT others",
                        Wording.of(send));
            }
        }
    }
}
