package gossipkit.tests.swim.model;

import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.tests.protocol.PendingTimers;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Part of the SWIM model: the instants for which the member has set timers. Their purpose can only be guessed. */
final class ScheduledWakeups {

    /** @param withProbe whether it was set with a Ping or a PingReq, and is short enough to belong to that */
    record Wakeup(Duration delay, boolean withProbe) {}

    private final Duration probeDelayMax;

    /** A member may set the same timer thousands of times. Searching a list of those would use up its CPU time. */
    private final NavigableMap<Instant, Set<Wakeup>> byInstant = new TreeMap<>();

    /** The delays of timers that have only set themselves again when they fired: the member polls with them. */
    private final Set<Duration> pollingIntervals = new HashSet<>();

    ScheduledWakeups(GossipConfig config) {
        probeDelayMax = config.probeInterval().multipliedBy(2);
    }

    void add(Call call) {
        for (GossipAction action : call.actions().all()) {
            if (action instanceof ScheduleTimer timer) {
                Wakeup wakeup = new Wakeup(timer.delay(), isWithProbe(timer.delay(), call));
                if (call.actions().all().size() == 1 && at(call.now()).contains(wakeup)) {
                    pollingIntervals.add(timer.delay());
                }
                Instant due = call.now().plus(Collections.min(List.of(timer.delay(), PendingTimers.FOR_EVER)));
                byInstant.computeIfAbsent(due, any -> new HashSet<>()).add(wakeup);
            }
        }
    }

    private boolean isWithProbe(Duration delay, Call call) {
        return delay.compareTo(probeDelayMax) <= 0
                && (call.actions().count(Ping.class) > 0 || call.actions().count(PingReq.class) > 0);
    }

    Set<Wakeup> at(Instant instant) {
        return byInstant.getOrDefault(instant, Set.of());
    }

    /** Whether a timer is due from {@code first} to {@code last}, both included. */
    boolean anyBetween(Instant first, Instant last) {
        return !byInstant.subMap(first, true, last, true).isEmpty();
    }

    boolean onlyProbesAt(Instant instant) {
        return at(instant).stream().allMatch(Wakeup::withProbe);
    }

    /** The delays of a call's timers, without those that probing or polling explains. */
    List<Duration> otherDelays(Call call) {
        return call.actions().timers().stream()
                .filter(delay -> !isWithProbe(delay, call) && !pollingIntervals.contains(delay))
                .toList();
    }

    void forgetBefore(Instant instant) {
        while (!byInstant.isEmpty() && byInstant.firstKey().isBefore(instant)) {
            byInstant.pollFirstEntry();
        }
    }
}
