package gossipkit.tests.swim.model;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.ViewText;
import gossipkit.tests.swim.harness.Wording;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Part of the SWIM model: judges the Pings that the member relays (rules P7, P8). After leave, it need not relay. */
final class RelayJudge {

    /** After this many ticks, two whole periods have passed for a member that counts ticks. */
    private static final int TICKS_MAX = 3;

    /** @param requester two addresses: first where the PingReq came from, then where the view had its sender */
    private record Relay(PingReq request, List<Address> requester, Instant start, long ticksBefore) {}

    private final GossipConfig config;
    private final ModelledView view;
    private final Referee referee;
    private final Map<Long, Relay> open = new HashMap<>();
    /** The target of the relayed Ping with which each timer was scheduled, by the name of the timer. */
    private final Map<String, MemberId> timers = new HashMap<>();

    private long ticks;
    private Instant lastTick;

    RelayJudge(GossipConfig config, ModelledView view, Referee referee) {
        this.config = config;
        this.view = view;
        this.referee = referee;
    }

    /** Not called after leave: then ticks do nothing (L2), so they need not end a relay. */
    void ticked(Call call) {
        ticks++;
        lastTick = call.now();
    }

    /** The targets of the relayed Pings that buggy code might take for its own failed probes in this tick. */
    Set<MemberId> unanswered(Call call) {
        return open.values().stream()
                .filter(relay -> call.isAtLeast(config.probeTimeout(), relay.start()) && !isExpired(relay))
                .map(relay -> relay.request().target())
                .collect(Collectors.toSet());
    }

    /** Forgets the timer. Returns the target of the relayed Ping that it belongs to, if any. */
    Set<MemberId> fired(String name) {
        MemberId target = timers.remove(name);
        return target == null ? Set.of() : Set.of(target);
    }

    /** Reports the PingReqs that repeat a relayed Ping, and returns the others. */
    List<Send> rejectRelayed(List<Send> requests) {
        List<Send> repeats = new ArrayList<>(requests);
        repeats.removeIf(send -> !(send.message() instanceof PingReq request
                && open.containsKey(request.seq())
                && open.get(request.seq()).request().target().equals(request.target())));
        if (!repeats.isEmpty()) {
            Clause.P7_RELAY_DOES_NOT_PROBE.note(
                    referee, "no PingReq for a Ping that the member has only relayed", Wording.withSenders(repeats));
        }
        return requests.stream().filter(send -> !repeats.contains(send)).toList();
    }

    void judgeRequest(Address from, PingReq request, SentMessages sends, Call call) {
        sends.cameFrom(request.from());
        List<Send> pings = sends.take(Ping.class);
        Optional<Member> target = view.get(request.target()).filter(ModelledView::isActive);
        if (pings.isEmpty() && (target.isEmpty() || view.hasLeft())) {
            return;
        }
        if (target.isEmpty()) {
            Clause.P7_ONLY_ACTIVE_TARGET.note(
                    referee,
                    "no Ping, since the target " + request.target() + " is "
                            + view.get(request.target())
                                    .map(held -> held.state().name())
                                    .orElse("unknown"),
                    Wording.ofAll(pings));
        } else if (pings.size() == 1
                && pings.get(0).to().equals(target.get().address())
                && pings.get(0).message() instanceof Ping ping
                && view.isSelf(ping.from())) {
            open.put(ping.seq(), new Relay(request, List.of(from, addressOf(request, from)), call.now(), ticks));
            call.actions().timerNames().forEach(name -> timers.put(name, request.target()));
            sends.demandAccusation(pings.get(0), request.target(), Clause.T6_PING_CARRIES_SUSPICION);
        } else {
            Clause.P7_TARGET_IS_PINGED.note(
                    referee,
                    "one Ping from " + view.self().id() + " to "
                            + Wording.receiver(target.get().address()) + ", since the target is "
                            + target.get().state(),
                    pings.isEmpty() ? "no Ping" : Wording.withSenders(pings));
        }
    }

    /** Judges whether a received Ack is forwarded to the requester as it must be. */
    void judgeAck(Ack ack, SentMessages sends, Call call) {
        List<Send> forwarded = sends.take(Ack.class);
        Relay relay = open.get(ack.seq());
        if (relay == null || !relay.request().target().equals(ack.from())) {
            if (!forwarded.isEmpty()) {
                Clause.P7_NO_OTHER_ACK.note(
                        referee,
                        "no forwarded Ack, since " + Wording.nameOf(ack)
                                + " answers no relayed Ping that is still open",
                        Wording.withSenders(forwarded));
            }
            return;
        }
        open.remove(ack.seq());
        boolean required = !view.hasLeft() && !call.isAtLeast(config.probeTimeout(), relay.start());
        if (!forwarded.isEmpty() && isExpired(relay)) {
            (view.hasLeft() ? Clause.P8_AFTER_LEAVE : Clause.P8_OLD_RELAY_IS_FORGOTTEN)
                    .note(
                            referee,
                            "no forwarded Ack, since the PingReq came at " + ViewText.time(relay.start())
                                    + ", more than two periods ago",
                            Wording.withSenders(forwarded));
        } else if (required || !forwarded.isEmpty()) {
            judgeForwarded(relay, forwarded, sends);
        }
    }

    private void judgeForwarded(Relay relay, List<Send> forwarded, SentMessages sends) {
        PingReq request = relay.request();
        Address origin = relay.requester().get(0);
        if (Actions.isOneAck(forwarded, request.seq(), request.target())
                && (relay.requester().contains(forwarded.get(0).to())
                        || addressOf(request, origin).equals(forwarded.get(0).to()))) {
            sends.demandAccusation(forwarded.get(0), request.from(), Clause.T7);
        } else {
            Send expected = new Send(origin, new Ack(request.seq(), request.target(), List.of()));
            (forwarded.size() == 1 ? Clause.P7_FORWARDED_ACK_FIELDS : Clause.P7_ACK_IS_FORWARDED)
                    .note(
                            referee,
                            Wording.withSenders(List.of(expected)) + ", as the answer to its PingReq",
                            forwarded.isEmpty() ? "no Ack" : Wording.withSenders(forwarded));
        }
    }

    /** The rule says "the address of the requester": if the view has another one than the message, either is fine. */
    private Address addressOf(PingReq request, Address origin) {
        return view.get(request.from()).map(Member::address).orElse(origin);
    }

    private boolean isExpired(Relay relay) {
        return ticks - relay.ticksBefore() >= TICKS_MAX
                && Duration.between(relay.start(), lastTick)
                                .compareTo(config.probeInterval().multipliedBy(2))
                        > 0;
    }
}
