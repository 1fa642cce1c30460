package gossipkit.tests.swim.history;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Awkward;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Plays the others: turns moves into claims and messages, by what the run has been so far. */
final class Peers {

    /** They select those numbers as a seq. */
    static final int SEQ_ZERO = 2;

    static final int SEQ_TEN = 5;

    private static final long USUAL_SEQ = 7;

    /** Added to the seq of a Ping, they give an Ack that does not fit. */
    private static final List<Long> SEQ_ERRORS = List.of(0L, 0L, 1L, -1L, 1L << 32);

    private final Setup setup;
    private final WatchedMember watched;
    private final List<MemberUpdate> claims = new ArrayList<>();
    private final Set<Long> answered = new HashSet<>();
    private final Map<Integer, Peer> roles = new HashMap<>();
    private Runnable lastMessage = () -> {};

    Peers(Setup setup, WatchedMember watched) {
        this.setup = setup;
        this.watched = watched;
    }

    /** The peer with that number or role, at the address that the member has for it. */
    Peer peer(int who) {
        boolean role = who == Move.TARGET || who == Move.REQUESTER || who == Move.RELAYED;
        Peer peer = role ? roles.getOrDefault(who, setup.peer(2)) : setup.peer(who);
        return held(peer).map(member -> new Peer(peer.id(), member.address())).orElse(peer);
    }

    private Optional<Member> held(Peer peer) {
        return watched.model().held(peer.id());
    }

    void claim(int who, MemberState state, int choice) {
        claims.add(claimAbout(peer(who), state, choice));
    }

    void claimEarlierLife(int difference, MemberState state, int choice) {
        claims.add(Claims.ofEarlierLife(claimAbout(peer(Move.SELF), state, choice), difference));
    }

    private MemberUpdate claimAbout(Peer peer, MemberState state, int choice) {
        long incarnation =
                Claims.incarnation(choice, held(peer).map(Member::incarnation).orElse(0L));
        return peer.id().equals(watched.member().self().id())
                ? Claims.aboutSelf(held(peer).orElseThrow(), state, incarnation)
                : Claims.aboutOther(Peer.named(peer.id().value()).orElseThrow(), state, incarnation);
    }

    /** The claims that wait for the next message. */
    MemberUpdate[] takeClaims() {
        MemberUpdate[] taken = claims.toArray(MemberUpdate[]::new);
        claims.clear();
        return taken;
    }

    void send(Address from, GossipMessage message) {
        lastMessage = () -> watched.receive(from, message);
        lastMessage.run();
    }

    void sendAgain() {
        lastMessage.run();
    }

    /** No PingReq for another member comes from the member's own address: its answer would have no receiver. */
    void request(Peer sender, Peer target, long seq) {
        Peer self = watched.member().self();
        Peer requester = sender.equals(self) && !target.equals(self) ? sender.moved() : sender;
        roles.put(Move.REQUESTER, requester);
        roles.put(Move.RELAYED, target);
        send(requester.address(), requester.pingReq(seq, target, takeClaims()));
    }

    /** A usual one, the seq of the member's own last Ping, or an awkward one. */
    long seq(int choice) {
        return switch (choice) {
            case 0 -> USUAL_SEQ;
            case 1 -> lastPing(0).map(Peers::seqOf).orElse(0L);
            case SEQ_ZERO -> 0;
            case 3 -> -1;
            case 4 -> Long.MAX_VALUE;
            case SEQ_TEN -> 10;
            default -> Awkward.NUMBERS.get(choice % Awkward.NUMBERS.size());
        };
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

    /** @param error 0 for the right Ack, 1 for one from another member, more for another seq */
    void acknowledge(int back, int via, int error) {
        lastPing(back).ifPresent(ping -> {
            Peer target = targetOf(ping);
            Peer impostor = setup.peer(target.id().equals(setup.peer(2).id()) ? 3 : 2);
            answered.add(seqOf(ping));
            send(
                    via == Move.TARGET ? ping.to() : peer(via).address(),
                    (error == 1 ? impostor : target).ack(seqOf(ping) + SEQ_ERRORS.get(error), takeClaims()));
        });
    }

    void acknowledgeAll() {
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

    /** A Ping to nobody's address is a finding of its own; the history goes on with any peer. */
    private Peer targetOf(Send ping) {
        return Peer.at(ping.to()).orElse(setup.peer(2));
    }

    private static long seqOf(Send ping) {
        return ((Ping) ping.message()).seq();
    }
}
