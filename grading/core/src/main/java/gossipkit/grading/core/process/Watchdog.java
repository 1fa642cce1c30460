package gossipkit.grading.core.process;

import gossipkit.grading.core.base.AwakeClock;
import gossipkit.grading.core.base.DaemonThread;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Kills a child process that uses too much CPU time, for one request or in total, or that neither answers nor runs.
 * Wall-clock time alone never blames the process: the machine may be overloaded, or a signal may have stopped it.
 */
final class Watchdog implements AutoCloseable {

    /** The watchdog's finding about the current request. */
    enum Verdict {
        /** The answer may still come. */
        PATIENT,
        /** The process has computed more than the limit. */
        COMPUTED,
        /** The process was idle, although nothing visible kept it from running. */
        IDLE,
        /** The process was stopped, or got no core, for many times the limit. */
        STALLED
    }

    private static final int POLL_MILLIS = 50;

    /** Shorter requests are not measured, since a measurement costs more than they do. */
    private static final long READING_INTERVAL_NANOS = Duration.ofMillis(200).toNanos();

    private static final long BUDGET_READING_INTERVAL_NANOS =
            Duration.ofSeconds(1).toNanos();

    /** A process may be idle for this many times its CPU limit. */
    private static final int IDLE_FACTOR = 2;

    /** A request is given up as stalled after this many times its limit in wall-clock time, whatever the cause. */
    private static final int STALL_FACTOR = 40;

    private static final long IDLE = 0;

    private final Process process;
    private final CpuTimeSource source;
    private final long limitNanos;
    private final AwakeClock clock;
    private volatile long lifeNanos;
    private volatile long allowedNanos;

    private volatile long since = IDLE;
    private volatile Verdict verdict = Verdict.PATIENT;
    private volatile boolean lifeSpent;
    private volatile boolean closed;
    private long computed;
    private long told;
    private long stoppedNanos;

    /**
     * @param limit the CPU time limit for one request
     * @param life the total CPU time limit
     */
    Watchdog(Process process, Duration limit, Duration life, CpuTimeSource source, LongSupplier nanoTime) {
        this.source = source;
        this.process = process;
        this.clock = new AwakeClock(nanoTime, limit.dividedBy(2));
        this.lifeNanos = life.toNanos();
        this.limitNanos = limit.toNanos();
        this.allowedNanos = limitNanos;
        new DaemonThread("watchdog", this::watch).start();
    }

    /** Starts a new total CPU budget. Returns the CPU time that was used and not yet reported. */
    synchronized long beginLife(Duration life) {
        readTimes();
        lifeNanos = computed + life.toNanos();
        return takeComputedNanos();
    }

    private synchronized void checkLife() {
        lifeSpent = computed > lifeNanos;
    }

    void allow(Duration computing) {
        allowedNanos = computing.toNanos();
    }

    void exchangeBegins() {
        since = System.nanoTime() | 1;
    }

    void exchangeEnds() {
        since = IDLE;
    }

    /** Whether the watchdog killed the process because an answer did not come. */
    boolean hasBitten() {
        return verdict != Verdict.PATIENT;
    }

    Verdict verdict() {
        return verdict;
    }

    /** Whether the watchdog killed the process for exceeding its total CPU budget. */
    boolean sawLifeSpent() {
        return lifeSpent;
    }

    /** The CPU time used since the last call. */
    synchronized long takeComputedNanos() {
        long more = computed - told;
        told = computed;
        return more;
    }

    /** Stops watching. The caller must kill the process. */
    @Override
    public void close() {
        readTimes();
        closed = true;
    }

    private void watch() {
        long watched = IDLE;
        long watchedSince = IDLE;
        long lastReading = clock.nanos();
        ProcessorTime before = null;
        while (!closed && process.isAlive()) {
            long start = since;
            long now = clock.nanos();
            if (start != IDLE && start != watched && System.nanoTime() - start > READING_INTERVAL_NANOS) {
                watched = start;
                before = times();
                stoppedNanos = 0;
                // Count from this first reading, because any earlier wait for a core was not measured.
                watchedSince = clock.nanos();
            } else if (start != IDLE && start == watched && now - lastReading > READING_INTERVAL_NANOS) {
                lastReading = now;
                ProcessorTime times = times();
                if (before.usedNanos() == 0 && times.usedNanos() > 0) {
                    // The first reading has failed, so the difference would include all earlier exchanges.
                    watched = IDLE;
                } else {
                    Verdict found = judge(now - watchedSince, times, before);
                    verdict = start == since ? found : Verdict.PATIENT;
                }
            } else if (now - lastReading > BUDGET_READING_INTERVAL_NANOS) {
                lastReading = now;
                readTimes();
            }
            checkLife();
            if (hasBitten() || lifeSpent) {
                ProcessTree.kill(process);
                return;
            }
            pause();
        }
    }

    private Verdict judge(long elapsed, ProcessorTime now, ProcessorTime before) {
        ProcessorTime spent = now.minus(before);
        long unexplained = elapsed - spent.usedNanos() - spent.waitedNanos();
        if (now.isStopped()) {
            stoppedNanos = unexplained;
        }
        if (spent.usedNanos() > allowedNanos) {
            return Verdict.COMPUTED;
        }
        if (unexplained - stoppedNanos - now.blindNanos() > IDLE_FACTOR * limitNanos) {
            return Verdict.IDLE;
        }
        return elapsed > STALL_FACTOR * Math.max(limitNanos, allowedNanos) ? Verdict.STALLED : Verdict.PATIENT;
    }

    private ProcessorTime times() {
        return readTimes().plus(source.waitOfGrader());
    }

    /** Reads the times and keeps the highest total, because a dead process reports nothing. */
    private synchronized ProcessorTime readTimes() {
        ProcessorTime times = source.readTree(process.toHandle());
        computed = Math.max(computed, times.usedNanos());
        return times;
    }

    private void pause() {
        try {
            Thread.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            closed = true;
        }
    }
}
