package gossipkit.grading.core.process;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The CPU time and waiting time of a process's threads, as one reading of a {@link CpuTimeSource}.
 *
 * @param threads the times by thread id, because a thread's times vanish when it ends
 * @param isStopped whether a signal or a debugger has stopped one of the processes
 * @param blindNanos for how long a process may compute on a loaded machine before a reading shows it
 */
public record ProcessorTime(Map<Long, Times> threads, boolean isStopped, long blindNanos) {

    static final ProcessorTime UNKNOWN = new ProcessorTime(Map.of(), false, 0);

    /** The assumed ratio of waiting to running, so that 5% of a core counts as busy. An idle JVM uses far less. */
    private static final int ASSUMED_WAIT_RATIO = 19;

    /** The nanoseconds for which one thread has run, and for which it was ready to run but had no core. */
    record Times(long used, long waited) {

        static final Times NONE = new Times(0, 0);

        Times minus(Times earlier) {
            return new Times(used - earlier.used, waited - earlier.waited);
        }
    }

    /** For sources without waiting times. It estimates the wait, since a starved process would otherwise look idle. */
    static ProcessorTime ofWholeProcess(long pid, long usedNanos, boolean stopped, Duration resolution) {
        return new ProcessorTime(
                Map.of(pid, new Times(usedNanos, ASSUMED_WAIT_RATIO * usedNanos)),
                stopped,
                (1 + ASSUMED_WAIT_RATIO) * resolution.toNanos());
    }

    /** The times of the current threads since the earlier reading. */
    ProcessorTime minus(ProcessorTime earlier) {
        Map<Long, Times> since = new HashMap<>(threads);
        since.replaceAll((thread, times) -> times.minus(earlier.threads.getOrDefault(thread, Times.NONE)));
        return new ProcessorTime(since, isStopped, blindNanos);
    }

    ProcessorTime plus(ProcessorTime other) {
        Map<Long, Times> both = new HashMap<>(threads);
        both.putAll(other.threads);
        return new ProcessorTime(both, isStopped || other.isStopped, Math.max(blindNanos, other.blindNanos));
    }

    ProcessorTime onlyWait() {
        Map<Long, Times> waits = new HashMap<>(threads);
        waits.replaceAll((thread, times) -> new Times(0, times.waited));
        return new ProcessorTime(waits, false, 0);
    }

    long usedNanos() {
        return threads.values().stream().mapToLong(Times::used).sum();
    }

    long waitedNanos() {
        return threads.values().stream().mapToLong(Times::waited).sum();
    }
}
