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

    /** The watchdog's finding about the current request. Not the verdict of a grade. */
    enum Verdict {
        /** No limit is exceeded, so the answer may still come. */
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

    /** Apart from {@link #allowSleep}, a process may be idle for this many times its base limit. */
    private static final int IDLE_FACTOR = 2;

    /** A request is given up as stalled after this many times its limit in wall-clock time, whatever the cause. */
    private static final int STALL_FACTOR = 40;

    private static final long NO_REQUEST = 0;

    private final Process process;
    private final CpuTimeSource source;
    private final long baseLimitNanos;
    private final AwakeClock clock;
    private volatile long budgetEndNanos;
    private volatile long cpuLimitNanos;
    private volatile long sleepNanos;

    private volatile long requestStart = NO_REQUEST;
    private volatile Verdict verdict = Verdict.PATIENT;
    private volatile boolean budgetSpent;
    private volatile boolean closed;
    private long usedNanos;
    private long reportedNanos;
    private long stoppedNanos;

    /** {@code limit} is the CPU time for one request, and {@code budget} that for all requests together. */
    Watchdog(Process process, Duration limit, Duration budget, CpuTimeSource source, LongSupplier nanoTime) {
        this.source = source;
        this.process = process;
        this.clock = new AwakeClock(nanoTime, limit.dividedBy(2));
        this.budgetEndNanos = budget.toNanos();
        this.baseLimitNanos = limit.toNanos();
        this.cpuLimitNanos = baseLimitNanos;
        new DaemonThread("watchdog", this::watch).start();
    }

    synchronized long beginBudget(Duration budget) {
        readTimes();
        budgetEndNanos = usedNanos + budget.toNanos();
        return takeComputedNanos();
    }

    private synchronized void checkBudget() {
        budgetSpent = usedNanos > budgetEndNanos;
    }

    void allow(Duration computing) {
        cpuLimitNanos = computing.toNanos();
    }

    void allowSleep(Duration sleep) {
        sleepNanos = sleep.toNanos();
    }

    void exchangeBegins() {
        // The lowest bit keeps the value apart from NO_REQUEST.
        requestStart = System.nanoTime() | 1;
    }

    void exchangeEnds() {
        requestStart = NO_REQUEST;
    }

    boolean hasTimedOut() {
        return verdict != Verdict.PATIENT;
    }

    Verdict verdict() {
        return verdict;
    }

    boolean sawBudgetSpent() {
        return budgetSpent;
    }

    /** The CPU time used since the last call. */
    synchronized long takeComputedNanos() {
        long more = usedNanos - reportedNanos;
        reportedNanos = usedNanos;
        return more;
    }

    /** Stops watching. The caller must kill the process. */
    @Override
    public void close() {
        readTimes();
        closed = true;
    }

    /** Polls the process. A request is identified by its start time. If slow, it is judged from a first CPU reading. */
    private void watch() {
        long measuredRequest = NO_REQUEST;
        long measuredSince = NO_REQUEST;
        long lastReading = clock.nanos();
        ProcessorTime before = null;
        while (!closed && process.isAlive()) {
            long start = requestStart;
            long now = clock.nanos();
            if (start != NO_REQUEST && start != measuredRequest && System.nanoTime() - start > READING_INTERVAL_NANOS) {
                measuredRequest = start;
                before = timesWithGraderWait();
                stoppedNanos = 0;
                // Count from this first reading, because any earlier wait for a core was not measured.
                measuredSince = clock.nanos();
            } else if (start != NO_REQUEST && start == measuredRequest && now - lastReading > READING_INTERVAL_NANOS) {
                lastReading = now;
                ProcessorTime times = timesWithGraderWait();
                if (before.usedNanos() == 0 && times.usedNanos() > 0) {
                    // The first reading has failed, so the difference would include all earlier exchanges.
                    measuredRequest = NO_REQUEST;
                } else {
                    Verdict found = judge(now - measuredSince, times, before);
                    verdict = start == requestStart ? found : Verdict.PATIENT;
                }
            } else if (now - lastReading > BUDGET_READING_INTERVAL_NANOS) {
                lastReading = now;
                readTimes();
            }
            checkBudget();
            if (hasTimedOut() || budgetSpent) {
                ProcessTree.kill(process);
                return;
            }
            pause();
        }
    }

    private Verdict judge(long elapsed, ProcessorTime now, ProcessorTime before) {
        ProcessorTime spent = now.minus(before);
        long idleNanos = elapsed - spent.usedNanos() - spent.waitedNanos();
        if (now.isStopped()) {
            stoppedNanos = idleNanos;
        }
        if (spent.usedNanos() > cpuLimitNanos) {
            return Verdict.COMPUTED;
        }
        if (idleNanos - stoppedNanos - now.blindNanos() > IDLE_FACTOR * baseLimitNanos + sleepNanos) {
            return Verdict.IDLE;
        }
        return elapsed > STALL_FACTOR * Math.max(baseLimitNanos, cpuLimitNanos) ? Verdict.STALLED : Verdict.PATIENT;
    }

    private ProcessorTime timesWithGraderWait() {
        return readTimes().plus(source.waitOfGrader());
    }

    /** Reads the times and keeps the highest total, because a dead process reports nothing. */
    private synchronized ProcessorTime readTimes() {
        ProcessorTime times = source.readTree(process.toHandle());
        usedNanos = Math.max(usedNanos, times.usedNanos());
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
