package gossipkit.tests.swim.history;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.history.Delivery.Flaw;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** Acts as the peers of the member under test in a SWIM history: turns each move into concrete claims and messages. */
final class ScriptedPeers {

    private final HistorySetup setup;
    private final WatchedMember watched;
    private final List<MemberUpdate> pendingClaims = new ArrayList<>();
    private final Set<Long> answered = new HashSet<>();
    private final Map<Integer, Peer> roles = new HashMap<>();
    private Runnable lastMessage = () -> {};

    ScriptedPeers(HistorySetup setup, WatchedMember watched) {
        this.setup = setup;
        this.watched = watched;
    }

    /** The peer with that number or role, at the address that the member has for it. */
    Peer peer(int who) {
        boolean role = who == Move.TARGET || who == Move.REQUESTER || who == Move.RELAYED;
        Peer peer = role ? roles.getOrDefault(who, setup.peer(2)) : setup.peer(who);
        return held(peer).map(member -> new Peer(peer.id(), member.address())).orElse(peer);
    }

    private Peer peer(Sender sender) {
        return sender.elsewhere() ? peer(sender.peer()).moved() : peer(sender.peer());
    }

    private Optional<Member> held(Peer peer) {
        return watched.model().held(peer.id());
    }

    /** The next message carries that claim. */
    void claim(MemberUpdate claim) {
        pendingClaims.add(claim);
    }

    MemberUpdate claimAbout(int who, MemberState state, Incarnation choice) {
        Peer peer = peer(who);
        long incarnation = choice.resolve(held(peer).map(Member::incarnation).orElse(0L));
        return peer.id().equals(watched.member().self().id())
                ? ClaimFactory.aboutSelf(held(peer).orElseThrow(), state, incarnation)
                : ClaimFactory.aboutOther(Peer.named(peer.id().value()).orElseThrow(), state, incarnation);
    }

    MemberUpdate[] takeClaims() {
        MemberUpdate[] taken = pendingClaims.toArray(MemberUpdate[]::new);
        pendingClaims.clear();
        return taken;
    }

    void send(Sender sender, BiFunction<Peer, MemberUpdate[], GossipMessage> message) {
        Peer peer = peer(sender);
        send(peer.address(), message.apply(peer, takeClaims()));
    }

    private void send(Address from, GossipMessage message) {
        lastMessage = () -> watched.receive(from, message);
        lastMessage.run();
    }

    void sendAgain() {
        lastMessage.run();
    }

    /** Sends a PingReq. One for another member never comes from the member's own address: nobody would get the Ack. */
    void request(Sender from, int about, Seq seq) {
        Peer sender = peer(from);
        Peer target = peer(about);
        Peer self = watched.member().self();
        Peer requester = sender.equals(self) && !target.equals(self) ? sender.moved() : sender;
        roles.put(Move.REQUESTER, requester);
        roles.put(Move.RELAYED, target);
        send(requester.address(), requester.pingReq(seq(seq), target, takeClaims()));
    }

    long seq(Seq seq) {
        return seq.own() ? lastPing(0).map(ScriptedPeers::seqOf).orElse(0L) : seq.number();
    }

    /** A tick; with {@code answer}, its Ping gets an Ack at once. Returns what the tick has returned. */
    Actions tick(boolean answer) {
        Actions actions = watched.tick();
        for (Send ping : actions.sends(Ping.class)) {
            roles.put(Move.TARGET, targetOf(ping));
            if (answer) {
                answered.add(seqOf(ping));
                watched.receive(ping.to(), targetOf(ping).ack(seqOf(ping)));
            }
        }
        return actions;
    }

    /** Answered ticks, until one has no news. Only then can the model tell that an update was lost. */
    void drain(int ticksMax) {
        boolean news = true;
        for (int tick = 0; tick < ticksMax && news; tick++) {
            news = tick(true).carryNews();
        }
    }

    /** Answers a Ping: {@code back} is 0 for the last one. The Ack comes from the peer or role {@code via}. */
    void acknowledge(int back, int via, Flaw flaw) {
        watched.avoidProbeTimeout();
        lastPing(back).ifPresent(ping -> {
            Peer target = targetOf(ping);
            Peer impostor = setup.peer(target.id().equals(setup.peer(2).id()) ? 3 : 2);
            answered.add(seqOf(ping));
            send(
                    via == Move.TARGET ? ping.to() : peer(via).address(),
                    (flaw == Flaw.OTHER_MEMBER ? impostor : target).ack(seqOf(ping) + flaw.addedToSeq, takeClaims()));
        });
    }

    void acknowledgeAll() {
        watched.avoidProbeTimeout();
        for (Send ping : List.copyOf(watched.pings())) {
            if (answered.add(seqOf(ping))) {
                send(ping.to(), targetOf(ping).ack(seqOf(ping), takeClaims()));
            }
        }
    }

    private Optional<Send> lastPing(int back) {
        List<Send> pings = watched.pings();
        return pings.isEmpty() ? Optional.empty() : Optional.of(pings.get(Math.max(0, pings.size() - 1 - back)));
    }

    /** Falls back to peer 2 for an unknown address, so that the history goes on. The model reports such a Ping. */
    private Peer targetOf(Send ping) {
        return Peer.at(ping.to()).orElse(setup.peer(2));
    }

    private static long seqOf(Send ping) {
        return ((Ping) ping.message()).seq();
    }
}
