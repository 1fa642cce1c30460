package gossipkit.tests.protocol;

import gossipkit.net.TimerRequest;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;

/** The timers that a member has asked for and that have not run yet. Times count from the start of the run. */
public final class PendingTimers {

    /** Longer than any check waits. */
    public static final Duration FOR_EVER = Duration.ofDays(100_000);

    /** @param number orders timers that are due at the same instant */
    public record Timer(Duration due, long number, String name) {}

    private final PriorityQueue<Timer> pending =
            new PriorityQueue<>(Comparator.comparing(Timer::due).thenComparing(Timer::number));
    private long numbers;

    /** Adds the timers among those actions. */
    public void add(Duration now, List<?> actions) {
        for (Object action : actions) {
            if (action instanceof TimerRequest timer) {
                pending.add(new Timer(now.plus(bounded(timer.delay())), numbers++, timer.name()));
            }
        }
    }

    /** Without a bound, the sum may be more than a Duration holds. */
    private static Duration bounded(Duration delay) {
        return delay.compareTo(FOR_EVER) > 0 ? FOR_EVER : delay;
    }

    /** Whether one of them has that name. */
    public boolean has(String name) {
        return pending.stream().anyMatch(timer -> timer.name().equals(name));
    }

    /** The name of the one that is due first. */
    public Optional<String> nextName() {
        return Optional.ofNullable(pending.peek()).map(Timer::name);
    }

    /** Removes the earliest timer that is due by then; the first scheduled first. */
    public Optional<Timer> takeDue(Duration end) {
        Timer earliest = pending.peek();
        if (earliest == null || earliest.due().compareTo(end) > 0) {
            return Optional.empty();
        }
        return Optional.of(pending.remove());
    }
}
