package gossipkit.grading.endtoend.fairness.swim;

import gossipkit.net.Address;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberUpdate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Composes each kind of message: first its compulsory copies, then news (G1 to G5). */
final class Messenger {

    private final GossipConfig config;
    private final View view;
    private final Dice dice;
    private final Outbox outbox;
    private final NewsQueue news;
    private long nextSeq = Long.parseLong(Choice.SEQ_START.chosen());
    /** Where the claim came from that the current call refutes (S2); null in other calls. */
    private Address accuser;

    Messenger(Context context, NewsQueue news) {
        config = context.config();
        view = context.view();
        dice = context.dice();
        outbox = context.outbox();
        this.news = news;
    }

    void requestSync(Address seed) {
        sendUnlimited(
                seed,
                List.of(view.self()),
                Choice.SYNC_REQUESTS_COUNT,
                updates -> new SyncRequest(view.selfId(), updates));
    }

    void sync(Address to, MemberId requester) {
        List<Member> told = view.matching(
                member -> !view.isWithheld(member.id()) || member.id().equals(requester));
        sendUnlimited(to, told, Choice.SYNCS_COUNT, Sync::new);
    }

    /** Sends the Ping of a probe or a relay, and returns its sequence number. */
    long ping(Member target) {
        long seq = takeSeq();
        boolean ownClaim = carriesOwnClaim(target.address(), Choice.OWN_CLAIM_IN_RELAYED_PING);
        send(
                target.address(),
                compulsory(ownClaim, target.id()),
                true,
                updates -> new Ping(seq, view.selfId(), updates));
        return seq;
    }

    void askRelay(Member relay, long seq, MemberId target) {
        send(
                relay.address(),
                List.of(),
                Choice.NEWS_IN_PING_REQS.isOn(),
                updates -> new PingReq(seq, view.selfId(), target, updates));
    }

    void acknowledge(Address to, MemberId requester, long seq) {
        List<Member> copies = compulsory(to.equals(accuser) || view.hasLeft(), requester);
        send(to, copies, Choice.NEWS_IN_ACKS.isOn(), updates -> new Ack(seq, view.selfId(), updates));
    }

    void forwardAck(Address to, MemberId requester, long seq, MemberId target) {
        List<Member> copies = compulsory(carriesOwnClaim(to, Choice.OWN_CLAIM_IN_FORWARDED_ACK), requester);
        if (outbox.canSendTo(to)) {
            send(to, copies, Choice.NEWS_IN_ACKS.isOn(), updates -> new Ack(seq, target, updates));
        } else if (Choice.UNSENT_ACK_COUNTS.isOn()) {
            takeUpdates(copies, Choice.NEWS_IN_ACKS.isOn());
        }
    }

    /** Sends the Gossip of a tick. The pinged member is one of the fanout (G3). */
    void spreadNews() {
        for (Member receiver : pickReceivers(config.fanout() - 1)) {
            List<MemberUpdate> updates = takeUpdates(List.of(), true);
            if (!updates.isEmpty()) {
                outbox.send(receiver.address(), updates, Gossip::new);
            }
        }
    }

    void announce(int receiverCount) {
        pickReceivers(receiverCount).forEach(receiver -> announceTo(receiver.address()));
    }

    /** Announces a refutation. The answer goes first, since it may carry the claim in place of a Gossip (S2). */
    void refute(Address from, Runnable answer) {
        accuser = from;
        answer.run();
        accuser = null;
        announceTo(from);
        boolean counts = !from.equals(view.self().address()) || Choice.OWN_ADDRESS_IN_FANOUT.isOn();
        announce(counts ? config.fanout() - 1 : config.fanout());
    }

    private void announceTo(Address to) {
        send(to, List.of(view.self()), Choice.NEWS_IN_ANNOUNCEMENTS.isOn(), Gossip::new);
    }

    private List<Member> pickReceivers(int count) {
        return dice.pick(view.others(member -> View.isActive(member) && outbox.canSendTo(member.address())), count);
    }

    private long takeSeq() {
        long seq = nextSeq;
        nextSeq += switch (Choice.SEQ_GAPS.chosen()) {
            case "none" -> 1;
            case "fixed" -> 1000;
            case "random" -> 1 + dice.below(7);
            default -> throw Choice.SEQ_GAPS.unhandled();
        };
        return seq;
    }

    private boolean carriesOwnClaim(Address to, Choice voluntarily) {
        return to.equals(accuser) || (voluntarily.isOn() && (accuser != null || view.hasLeft()));
    }

    /** The own claim goes before the copy of T6 or T7, in case only one fits (G2). */
    private List<Member> compulsory(boolean ownClaim, MemberId receiver) {
        List<Member> copies = new ArrayList<>();
        if (ownClaim) {
            copies.add(view.self());
        }
        if (Task.SUSPICION_TIMEOUT.isWritten() && copies.size() < config.maxPiggyback()) {
            view.find(receiver).filter(member -> !View.isAlive(member)).ifPresent(copies::add);
        }
        return copies;
    }

    private void send(
            Address to, List<Member> copies, boolean withNews, Function<List<MemberUpdate>, GossipMessage> message) {
        if (outbox.canSendTo(to)) {
            outbox.send(to, takeUpdates(copies, withNews), message);
        }
    }

    private void sendUnlimited(
            Address to, List<Member> told, Choice counts, Function<List<MemberUpdate>, GossipMessage> message) {
        if (!outbox.canSendTo(to)) {
            return;
        }
        List<MemberUpdate> updates = told.stream().map(Member::toUpdate).toList();
        if (counts.isOn()) {
            updates.forEach(news::countAsSent);
        }
        outbox.send(to, updates, message);
    }

    private List<MemberUpdate> takeUpdates(List<Member> copies, boolean withNews) {
        Map<MemberId, MemberUpdate> updates = new LinkedHashMap<>();
        copies.forEach(member -> updates.put(member.id(), member.toUpdate()));
        if (withNews) {
            news.fill(updates, messageSize());
        }
        updates.values().forEach(news::countAsSent);
        return List.copyOf(updates.values());
    }

    private int messageSize() {
        return switch (Choice.MESSAGE_FILL.chosen()) {
            case "full" -> config.maxPiggyback();
            case "half" -> Math.max(1, config.maxPiggyback() / 2);
            case "one-update" -> 1;
            default -> throw Choice.MESSAGE_FILL.unhandled();
        };
    }
}
