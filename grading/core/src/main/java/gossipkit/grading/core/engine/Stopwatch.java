package gossipkit.grading.core.engine;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Times one run after another on a worker thread, for another thread to look at. It costs a run less than a
 * microsecond; a thread of its own for each run costs forty.
 */
public final class Stopwatch {

    static final long IDLE = 0;
    private static final long EXPIRED = 2;

    private final AtomicLong started = new AtomicLong(IDLE);
    private volatile Duration allowed;

    /** Does the run. It never returns if the run took so long that the worker thread was abandoned. */
    public <T> T timed(Supplier<T> run) {
        long start = System.nanoTime() | 1; // odd, so neither idle nor expired
        started.set(start);
        try {
            return run.get();
        } finally {
            if (started.getAndUpdate(last -> last == EXPIRED ? EXPIRED : IDLE) == EXPIRED) {
                sleepForEver();
            }
        }
    }

    /** The run under way has made progress: its time begins anew. It never returns if the run was given up. */
    public void lap() {
        long run = started.get();
        if (run == EXPIRED || run != IDLE && !started.compareAndSet(run, run + 2)) {
            sleepForEver();
        }
    }

    /** From now on a run may compute for so long, whatever the limit of the {@link KillSwitch}. */
    public void allow(Duration computing) {
        allowed = computing;
    }

    /** What the run under way may compute. */
    public Duration allowedOr(Duration usual) {
        return allowed == null ? usual : allowed;
    }

    /** The run under way, another number for each; {@link #IDLE} if there is none. */
    long run() {
        return started.get();
    }

    /** Gives up the run with that number, unless it has ended: then its thread never comes back. */
    boolean expire(long run) {
        return started.compareAndSet(run, EXPIRED);
    }

    /** What an abandoned thread would do next belongs to a suite that has gone on without it. */
    private static void sleepForEver() {
        new Semaphore(0).acquireUninterruptibly();
    }
}
