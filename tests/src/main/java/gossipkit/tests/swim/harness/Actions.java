package gossipkit.tests.swim.harness;

import gossipkit.sim.ProtocolCrash;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberUpdate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What one call returned, or several calls in turn. A check asks what is in it, never in which order.
 *
 * @param all the actions
 */
public record Actions(List<GossipAction> all) {

    /** No actions. */
    public static final Actions NONE = new Actions(List.of());

    /** Copies the list. */
    public Actions {
        all = List.copyOf(all);
    }

    /** What the call returns, or nothing if it stops at a TODO or returns null. */
    public static Actions ifWritten(Supplier<Actions> call) {
        try {
            return call.get();
        } catch (ProtocolCrash crash) {
            if (Tasks.looksUnwritten(crash)) {
                return NONE;
            }
            throw crash;
        }
    }

    /** These and later ones. */
    public Actions and(Actions later) {
        if (later.all.isEmpty()) {
            return this;
        }
        List<GossipAction> both = new ArrayList<>(all);
        both.addAll(later.all);
        return new Actions(both);
    }

    /** All that was sent. */
    public List<Send> sends() {
        return only(Send.class);
    }

    /** What was sent of that kind of message. */
    public List<Send> sends(Class<? extends GossipMessage> kind) {
        List<Send> sends = sends();
        sends.removeIf(send -> !kind.isInstance(send.message()));
        return sends;
    }

    /** How many messages of that kind are sent. */
    public int count(Class<? extends GossipMessage> kind) {
        return sends(kind).size();
    }

    /** The messages of that kind. */
    public <M extends GossipMessage> List<M> messages(Class<M> kind) {
        List<M> messages = new ArrayList<>();
        sends(kind).forEach(send -> messages.add(kind.cast(send.message())));
        return messages;
    }

    /** Who is sent that kind of message, one entry for each, by address. */
    public List<String> receivers(Class<? extends GossipMessage> kind) {
        return sends(kind).stream()
                .map(send -> Wording.receiver(send.to()))
                .sorted()
                .toList();
    }

    /** The messages to that peer. */
    public List<GossipMessage> to(Peer peer) {
        return sends().stream()
                .filter(send -> send.to().equals(peer.address()))
                .map(Send::message)
                .toList();
    }

    /** The reported changes of belief. */
    public List<MembershipChange> changes() {
        return only(MembershipChange.class);
    }

    /** The delays of the timers that were scheduled. */
    public List<Duration> timers() {
        return only(ScheduleTimer.class).stream().map(ScheduleTimer::delay).toList();
    }

    /** The names of the timers that were scheduled. */
    public List<String> timerNames() {
        return only(ScheduleTimer.class).stream().map(ScheduleTimer::name).toList();
    }

    /** Every copy of a claim about that peer, in whatever message. */
    public List<MemberUpdate> claimsAbout(Peer peer) {
        return claimsAbout(peer, sends().stream());
    }

    /** Every copy of a claim about that peer in Ping, Ack, PingReq or Gossip: those that count as transmissions. */
    public List<MemberUpdate> transmissionsAbout(Peer peer) {
        return claimsAbout(peer, sends().stream().filter(send -> !isWholeView(send)));
    }

    /** Whether any message carries anything. */
    public boolean carryNews() {
        return sends().stream().anyMatch(send -> !send.message().updates().isEmpty());
    }

    /** Whether a message carries a view, and not updates from the queue. */
    public static boolean isWholeView(Send send) {
        return send.message() instanceof Sync || send.message() instanceof SyncRequest;
    }

    /** Whether those messages are a single Ack, with that seq and in the name of that member. */
    public static boolean isOneAck(List<Send> sends, long seq, MemberId from) {
        return sends.size() == 1
                && sends.get(0).message() instanceof Ack ack
                && ack.seq() == seq
                && ack.from().equals(from);
    }

    private static List<MemberUpdate> claimsAbout(Peer peer, Stream<Send> sends) {
        return sends.flatMap(send -> send.message().updates().stream())
                .filter(claim -> claim.id().equals(peer.id()))
                .toList();
    }

    /** No stream: this runs after nearly every call. */
    private <A extends GossipAction> List<A> only(Class<A> kind) {
        List<A> found = new ArrayList<>();
        for (GossipAction action : all) {
            if (kind.isInstance(action)) {
                found.add(kind.cast(action));
            }
        }
        return found;
    }

    @Override
    public String toString() {
        return Wording.ofAll(all);
    }
}
