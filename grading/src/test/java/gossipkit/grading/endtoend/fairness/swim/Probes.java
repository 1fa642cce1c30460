package gossipkit.grading.endtoend.fairness.swim;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The open probes of a member, from the Ping to the Ack or the suspicion (P4 to P6). */
final class Probes {

    private static final class Probe {
        private final long seq;
        private final Member target;
        private final Instant start;
        private final List<Deadline> deadlines = new ArrayList<>();
        private boolean timedOut;
        private boolean endSeenByTick;
        private boolean endSeenByTimer;

        Probe(long seq, Member target, Instant start) {
            this.seq = seq;
            this.target = target;
            this.start = start;
        }
    }

    private final Context context;
    private final GossipConfig config;
    private final Time time;
    private final Messenger messenger;
    private final Membership membership;
    private final Deadlines deadlines;
    private final Map<Long, Probe> open = new LinkedHashMap<>();

    Probes(Context context, Messenger messenger, Membership membership, Deadlines deadlines) {
        this.context = context;
        this.config = context.config();
        this.time = context.time();
        this.messenger = messenger;
        this.membership = membership;
        this.deadlines = deadlines;
    }

    void start(Member target) {
        Probe probe = new Probe(messenger.ping(target), target, time.now());
        open.put(probe.seq, probe);
        boolean endsByTimer = Task.SUSPICION_TIMEOUT.isWritten() && !Choice.PERIOD_END.is("tick");
        boolean inTwoSteps = endsByTimer && Choice.PERIOD_END.is("timer-after-timeout");
        if (Task.INDIRECT_PROBE.isWritten() || Choice.TIMEOUT_TIMER_BEFORE_TASK_5.isOn() || inTwoSteps) {
            Deadline timeout = new Deadline(probe.start, config.probeTimeout(), true, () -> timeOut(probe));
            probe.deadlines.add(deadlines.add(timeout));
        }
        if (endsByTimer && !inTwoSteps) {
            awaitPeriodEnd(probe);
        }
    }

    void tick() {
        for (Probe probe : List.copyOf(open.values())) {
            if (isPeriodOver(probe)) {
                probe.endSeenByTick = true;
                endPeriod(probe);
            }
        }
    }

    void accept(Ack ack) {
        Probe probe = open.get(ack.seq());
        if (probe != null && probe.target.id().equals(ack.from()) && acceptsAckNow(probe)) {
            close(probe);
        }
    }

    void dropAll() {
        List.copyOf(open.values()).forEach(this::close);
    }

    private boolean acceptsAckNow(Probe probe) {
        if (time.compareToEnd(probe.start, config.probeTimeout()) == 0) {
            return Choice.ACK_AT_TIMEOUT.is("counts")
                    || (Choice.ACK_AT_TIMEOUT.is("ignored-before-timer") && probe.timedOut);
        }
        int position = time.compareToEnd(probe.start, config.probeInterval());
        return position < 0 || (position == 0 ? Choice.ACK_AT_INTERVAL : Choice.LATE_ACK).is("counts");
    }

    private void timeOut(Probe probe) {
        probe.timedOut = true;
        if (Task.INDIRECT_PROBE.isWritten() && (!isPeriodOver(probe) || Choice.LATE_RELAYS.is("asked"))) {
            askRelays(probe);
        }
        if (Choice.PERIOD_END.is("timer-after-timeout") && open.containsKey(probe.seq)) {
            awaitPeriodEnd(probe);
        }
    }

    private void askRelays(Probe probe) {
        View view = context.view();
        if (view.atSameIncarnation(probe.target).filter(View::isActive).isEmpty()) {
            return;
        }
        MemberId target = probe.target.id();
        List<Member> candidates =
                view.others(member -> View.isAlive(member) && !member.id().equals(target));
        if (candidates.isEmpty()) {
            fail(probe);
        }
        for (Member relay : context.dice().pick(candidates, config.indirectProbes())) {
            messenger.askRelay(relay, probe.seq, target);
        }
    }

    private void awaitPeriodEnd(Probe probe) {
        probe.deadlines.add(deadlines.add(new Deadline(probe.start, config.probeInterval(), false, () -> {
            probe.endSeenByTimer = true;
            endPeriod(probe);
        })));
    }

    private void endPeriod(Probe probe) {
        boolean ends = switch (Choice.PERIOD_END.chosen()) {
            case "tick" -> probe.endSeenByTick;
            case "timer", "timer-after-timeout" -> probe.endSeenByTimer;
            case "first-of-both" -> true;
            case "last-of-both" -> probe.endSeenByTick && probe.endSeenByTimer;
            default -> throw Choice.PERIOD_END.unhandled();
        };
        if (!Task.SUSPICION_TIMEOUT.isWritten()) {
            close(probe);
        } else if (ends) {
            fail(probe);
        }
    }

    private boolean isPeriodOver(Probe probe) {
        return time.hasReached(probe.start, config.probeInterval());
    }

    private void fail(Probe probe) {
        close(probe);
        membership.suspect(probe.target);
    }

    private void close(Probe probe) {
        open.remove(probe.seq);
        probe.deadlines.forEach(deadlines::remove);
    }
}
