package gossipkit.grading.endtoend.fairness.swim;

import gossipkit.net.Address;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Pings members for others and forwards their Acks (P7, P8). */
final class Relay {

    private record Request(
            Address address, MemberId requester, long seq, MemberId target, Instant start, long startTick) {}

    private final GossipConfig config;
    private final Time time;
    private final View view;
    private final Messenger messenger;
    private final Deadlines deadlines;
    private final Map<Long, Request> open = new LinkedHashMap<>();
    private long ticks;

    Relay(Context context, Messenger messenger, Deadlines deadlines) {
        this.config = context.config();
        this.time = context.time();
        this.view = context.view();
        this.messenger = messenger;
        this.deadlines = deadlines;
    }

    void serve(Address from, PingReq request) {
        Optional<Member> target = view.find(request.target()).filter(View::isActive);
        if (target.isEmpty() || !view.continues(Choice.RELAYS_AFTER_LEAVE)) {
            return;
        }
        long seq = messenger.ping(target.get());
        open.put(seq, new Request(from, request.from(), request.seq(), request.target(), time.now(), ticks));
        // handleTimer is unwritten before task 4; until then the clock alone ends the service.
        if (Choice.RELAY_SERVICE.is("timeout-timer") && Task.SUSPICION_TIMEOUT.isWritten()) {
            deadlines.add(new Deadline(time.now(), config.probeTimeout(), false, () -> open.remove(seq)));
        }
    }

    void forward(Ack ack) {
        Request request = open.get(ack.seq());
        if (request == null || !request.target().equals(ack.from())) {
            return;
        }
        open.remove(ack.seq());
        if (!hasExpired(request) && view.continues(Choice.RELAYS_AFTER_LEAVE)) {
            messenger.forwardAck(request.address(), request.requester(), request.seq(), request.target());
        }
    }

    void tick() {
        ticks++;
        open.values().removeIf(this::hasExpired);
    }

    private boolean hasExpired(Request request) {
        if (!time.hasPassed(request.start(), config.probeTimeout())) {
            return false;
        }
        return switch (Choice.RELAY_SERVICE.chosen()) {
            case "timeout", "timeout-timer" -> true;
            case "one-period" -> time.hasReached(request.start(), config.probeInterval());
            case "two-periods" ->
                time.hasReached(request.start(), config.probeInterval().multipliedBy(2));
            case "second-tick" -> ticks - request.startTick() >= 2;
            case "third-tick" -> ticks - request.startTick() >= 3;
            default -> throw Choice.RELAY_SERVICE.unhandled();
        };
    }
}
