package gossipkit.tests.swim.model;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.Member;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.harness.Wording;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Part of the SWIM model: judges who gets Gossip in a tick (rule G3), or when the own claim changes (G4, S2). */
final class FanoutJudge {

    private final GossipConfig config;
    private final ModelledView view;
    private final NewsQueue queue;
    private final Referee referee;

    FanoutJudge(GossipConfig config, ModelledView view, NewsQueue queue, Referee referee) {
        this.config = config;
        this.view = view;
        this.queue = queue;
        this.referee = referee;
    }

    /** G4: judges the Gossip in which {@code updateMetadata} or {@code leave} announces the new own claim. */
    void judgeAnnouncement(SentMessages sends) {
        judgeAnnouncement(sends.take(Gossip.class), config.fanout(), config.fanout(), sends);
    }

    /** S2 and G4: judges the messages that refute a claim which came from {@code from}. */
    void judgeRefutation(Address from, SentMessages sends) {
        List<Send> gossips = sends.take(Gossip.class);
        gossips.removeIf(send -> send.to().equals(from));
        if (from.equals(view.self().address())) {
            judgeAnnouncement(gossips, config.fanout() - 1, config.fanout(), sends);
            return;
        }
        Clause clause = view.hasLeft() ? Clause.L2_REFUTES_WITH_LEFT : Clause.S2;
        List<Send> answers =
                sends.all().stream().filter(send -> send.to().equals(from)).toList();
        if (answers.isEmpty()) {
            clause.note(
                    referee,
                    Wording.of(view.self()) + " in a message to " + Wording.receiver(from)
                            + ", where the claim came from",
                    sends.all().isEmpty() ? "no message" : "only " + Wording.ofAll(sends.all()));
        } else if (answers.size() == 1) {
            sends.demandOwnClaim(answers.get(0), clause);
        }
        judgeAnnouncement(gossips, config.fanout() - 1, config.fanout() - 1, sends);
    }

    /** S3 and S4: a message with nothing to refute gets no refutation, not even an old one. */
    void judgeNoRefutation(Address from, List<MemberUpdate> claims, SentMessages sends) {
        for (Send send : sends.all()) {
            if (send.message() instanceof Gossip gossip
                    && send.to().equals(from)
                    && gossip.updates().contains(view.ownClaim())
                    && !view.hasLeft()) {
                MergeBlame.ofIgnored(claims, view.self())
                        .ifPresent(reason ->
                                reason.clause().note(referee, "no Gossip, since " + reason.why(), Wording.of(send)));
            }
        }
    }

    private void judgeAnnouncement(List<Send> gossips, int countMin, int countMax, SentMessages sends) {
        List<Member> candidates = view.activeOthers();
        for (Send send : sends.all()) {
            if (!gossips.contains(send)) {
                candidates.removeIf(member -> member.address().equals(send.to()));
            }
        }
        // A wrong receiver is the cause of a wrong number, so it is named first.
        if (!judgeReceivers(gossips, view.activeOthers(), Clause.G4_DISTINCT_RECEIVERS)) {
            return;
        }
        // If the call has answered a member at an address that the view lacks, Gossip to that member is optional.
        long sure = candidates.stream()
                .filter(member -> !sends.isAddressee(member.id()))
                .count();
        if (gossips.size() < Math.min(countMin, sure) || gossips.size() > Math.min(countMax, candidates.size())) {
            String answered = countMin < config.fanout() ? ", and the sender of the refuted claim takes one place" : "";
            Clause.G4_NUMBER_OF_RECEIVERS.note(
                    referee,
                    "Gossip with " + Wording.of(view.self()) + " to " + Math.min(countMin, sure) + " of "
                            + Wording.list(candidates, member -> member.id().value()) + ": fanout is " + config.fanout()
                            + answered,
                    "Gossip to " + gossips.size() + ": " + Wording.list(gossips, send -> Wording.receiver(send.to())));
        }
        gossips.forEach(send -> sends.demandOwnClaim(send, Clause.G4_CARRIES_OWN_CLAIM));
    }

    /**
     * G3: the Gossip of a tick, once the queue has counted what the tick sends.
     *
     * @param candidates the others that were ALIVE or SUSPECT when the tick began
     * @param replaced the claims that the tick has replaced: the newer ones need not be in its messages yet
     */
    void judgeTick(
            List<Send> gossips, List<Member> candidates, List<MemberUpdate> replaced, SentMessages sends, Call call) {
        int sent = sends.all().size();
        if (gossips.stream().anyMatch(send -> send.message().updates().isEmpty())) {
            Clause.G3_NO_EMPTY_GOSSIP.note(referee, "no Gossip without updates", Wording.ofAll(gossips));
        } else if (sent > config.fanout()) {
            Clause.G3_AT_MOST_FANOUT.note(
                    referee,
                    "at most " + config.fanout() + " messages from tick(), the Ping included, since fanout is "
                            + config.fanout(),
                    Wording.count(sends.all()));
        } else if (sent < Math.min(config.fanout(), view.clusterSize() - 1)) {
            List<MemberUpdate> queued = queuedBefore(replaced);
            if (call.actions().carryNews()) {
                queue.passedOver(queued, Math.min(config.fanout(), view.clusterSize() - 1), call);
            } else {
                queue.judgeEmpty(queued, candidates.size() + 1 - view.clusterSize());
            }
        } else if (sent == 1 && !call.actions().carryNews()) {
            // The Ping is the only way out for news. It need not tell its receiver that the receiver is ALIVE.
            List<MemberUpdate> queued = queuedBefore(replaced);
            queued.removeIf(claim -> claim.address().equals(sends.all().get(0).to()));
            queue.passedOver(queued, sent, call);
        }
    }

    /** The updates that were queued before this tick, and cannot have been retired. */
    private List<MemberUpdate> queuedBefore(List<MemberUpdate> replaced) {
        List<MemberUpdate> queued = new ArrayList<>(queue.surelyQueued());
        replaced.forEach(old -> queued.removeIf(claim -> claim.id().equals(old.id())));
        return queued;
    }

    /** Returns whether all receivers are correct. Blames {@code distinct} if a receiver gets two messages. */
    boolean judgeReceivers(List<Send> gossips, List<Member> active, Clause distinct) {
        Set<Address> receivers = new HashSet<>();
        for (Send send : gossips) {
            if (!receivers.add(send.to())) {
                distinct.note(
                        referee,
                        "at most one Gossip to " + Wording.receiver(send.to()),
                        "Gossip to " + Wording.list(gossips, one -> Wording.receiver(one.to())));
                return false;
            } else if (active.stream().noneMatch(member -> member.address().equals(send.to()))) {
                Clause.G5_GOSSIP_ONLY_TO_ACTIVE_OTHERS.note(
                        referee,
                        "Gossip only to other members that are ALIVE or SUSPECT",
                        "Gossip to " + view.describe(send.to()));
                return false;
            }
        }
        return true;
    }
}
