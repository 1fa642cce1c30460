package gossipkit.tests.swim.model;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.Member;
import gossipkit.tests.swim.harness.Wording;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** P7 and P8: the Pings that the member relays for others. Once it has left, it need not (L2). */
final class Relays {

    /** After so many ticks, two whole periods have passed for a member that counts them. */
    private static final int TICKS_MAX = 3;

    /** @param requester where the PingReq came from, and where the view had its sender then */
    private record Relay(PingReq request, List<Address> requester, Instant start, long ticksBefore) {}

    private final GossipConfig config;
    private final View view;
    private final Findings findings;
    private final Map<Long, Relay> open = new HashMap<>();
    private long ticks;
    private Instant lastTick;

    Relays(GossipConfig config, View view, Findings findings) {
        this.config = config;
        this.view = view;
        this.findings = findings;
    }

    void ticked(Call call) {
        ticks++;
        lastTick = call.now();
    }

    /** A PingReq for another member has come. */
    void judgeRequest(Address from, PingReq request, Sends sends, Call call) {
        sends.cameFrom(request.from());
        List<Send> pings = sends.take(Ping.class);
        Optional<Member> target = view.get(request.target()).filter(View::isActive);
        if (pings.isEmpty() && (target.isEmpty() || view.hasLeft())) {
            return;
        }
        if (target.isEmpty()) {
            findings.add(
                    Clause.P7,
                    "no Ping, since " + request.target() + " is neither ALIVE nor SUSPECT",
                    Wording.ofAll(pings));
        } else if (pings.size() == 1
                && pings.get(0).to().equals(target.get().address())
                && pings.get(0).message() instanceof Ping ping
                && view.isSelf(ping.from())) {
            open.put(ping.seq(), new Relay(request, List.of(from, addressOf(request, from)), call.now(), ticks));
            sends.demandAccusation(pings.get(0), request.target(), Clause.T6);
        } else {
            findings.add(
                    Clause.P7,
                    "one Ping from " + view.self().id() + " to "
                            + Wording.receiver(target.get().address()),
                    Wording.withSenders(pings));
        }
    }

    /** An Ack has come. */
    void judgeAck(Ack ack, Sends sends, Call call) {
        List<Send> forwarded = sends.take(Ack.class);
        Relay relay = open.get(ack.seq());
        if (relay == null || !relay.request().target().equals(ack.from())) {
            if (!forwarded.isEmpty()) {
                findings.add(
                        Clause.P7, "no Ack, since this one answers no open relayed Ping", Wording.ofAll(forwarded));
            }
            return;
        }
        open.remove(ack.seq());
        boolean required = !view.hasLeft() && !call.isAtLeast(config.probeTimeout(), relay.start());
        if (!forwarded.isEmpty() && isExpired(relay)) {
            findings.add(
                    view.hasLeft() ? Clause.P8_AFTER_LEAVE : Clause.P8,
                    "no Ack forwarded more than two periods after the PingReq",
                    Wording.ofAll(forwarded));
        } else if (required || !forwarded.isEmpty()) {
            judgeForwarded(relay, forwarded, sends);
        }
    }

    private void judgeForwarded(Relay relay, List<Send> forwarded, Sends sends) {
        PingReq request = relay.request();
        Address origin = relay.requester().get(0);
        if (forwarded.size() == 1
                && forwarded.get(0).message() instanceof Ack ack
                && ack.seq() == request.seq()
                && ack.from().equals(request.target())
                && (relay.requester().contains(forwarded.get(0).to())
                        || addressOf(request, origin).equals(forwarded.get(0).to()))) {
            sends.demandAccusation(forwarded.get(0), request.from(), Clause.T7);
        } else {
            findings.add(
                    Clause.P7,
                    "Ack " + request.seq() + " from " + request.target() + " to " + Wording.receiver(origin),
                    Wording.ofAll(forwarded));
        }
    }

    /** The rule says "the address of the requester": if the view has another one than the message, either is right. */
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
