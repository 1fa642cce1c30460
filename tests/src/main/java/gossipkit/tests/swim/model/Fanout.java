package gossipkit.tests.swim.model;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.Member;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.harness.Wording;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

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
        judgeReceivers(gossips, view.activeOthers());
        gossips.forEach(send -> sends.demandOwnClaim(send, Clause.G4));
    }

    /**
     * G3: the Gossip of a tick, once the queue has counted what the tick sends.
     *
     * @param candidates the others that were ALIVE or SUSPECT when the tick began
     * @param replaced the claims that the tick has replaced: the newer ones need not be in its messages yet
     */
    void judgeTick(List<Send> gossips, List<Member> candidates, List<MemberUpdate> replaced, Sends sends) {
        judgeReceivers(gossips, candidates);
        int contacts = sends.all().size();
        if (gossips.stream().anyMatch(send -> send.message().updates().isEmpty())) {
            findings.add(Clause.G3, "no Gossip without updates", Wording.ofAll(gossips));
        } else if (contacts > config.fanout()) {
            findings.add(Clause.G3, "no more messages in a tick than fanout, " + config.fanout(), contacts);
        } else if (contacts < Math.min(config.fanout(), view.clusterSize() - 1)) {
            List<MemberUpdate> queued = new ArrayList<>(queue.surelyQueued());
            replaced.forEach(old -> queued.removeIf(claim -> claim.id().equals(old.id())));
            judgeUnusedFanout(queued, candidates.size() + 1 - view.clusterSize(), sends);
        }
    }

    /** Either the tick stops too early (G3), or the queue has lost an update (G2). If both may be so, a later tick tells. */
    private void judgeUnusedFanout(List<MemberUpdate> queued, int deaths, Sends sends) {
        List<List<MemberUpdate>> carried =
                sends.all().stream().map(send -> send.message().updates()).toList();
        if (carried.stream().allMatch(List::isEmpty)) {
            queue.judgeEmpty(queued, deaths);
            return;
        }
        boolean stopped = carried.stream()
                .anyMatch(updates -> updates.size() == config.maxPiggyback() || !Collections.disjoint(updates, queued));
        if (stopped && !queued.isEmpty()) {
            findings.add(
                    Clause.G3,
                    Math.min(config.fanout(), view.clusterSize() - 1) + " messages in this tick, since "
                            + Wording.of(queued.get(0)) + " is still queued",
                    carried.size() + ": " + Wording.ofAll(sends.all()));
        }
    }

    private void judgeReceivers(List<Send> gossips, List<Member> active) {
        for (Send send : gossips) {
            if (active.stream().noneMatch(member -> member.address().equals(send.to()))) {
                findings.add(
                        Clause.G5,
                        "Gossip only to the addresses that the view has for ALIVE and SUSPECT others",
                        Wording.of(send) + " at " + send.to());
            }
        }
    }
}
