package gossipkit.grading.remote.host;

import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A thread for untrusted code. If it hangs it is abandoned, and {@link Steps} stops it at its next step. */
public class AbandonableThread extends Thread {

    private static final Map<Long, Long> NANOS_BY_ABANDONED_ID = new ConcurrentHashMap<>();

    /** A shortcut: every step checks for abandonment, and most processes never abandon a thread. */
    private static volatile boolean anyAbandoned;

    private volatile boolean abandoned;

    protected AbandonableThread(Runnable work, String name) {
        super(null, work, name, Limits.STACK_BYTES);
    }

    /** Also wakes the thread, if it waits. */
    public final void abandon() {
        abandoned = true;
        anyAbandoned = true;
        NANOS_BY_ABANDONED_ID.putIfAbsent(threadId(), 0L);
        interrupt();
    }

    /** The CPU time of all abandoned threads in nanoseconds, which must not be charged to later tests. */
    public static long computedByAbandoned() {
        NANOS_BY_ABANDONED_ID.replaceAll(
                (id, last) -> Math.max(last, ManagementFactory.getThreadMXBean().getThreadCpuTime(id)));
        return NANOS_BY_ABANDONED_ID.values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    protected static boolean isCurrentAbandoned() {
        return anyAbandoned && currentThread() instanceof AbandonableThread thread && thread.abandoned;
    }
}
