package gossipkit.grading.core.process;

import gossipkit.grading.core.base.AwakeClock;
import gossipkit.grading.core.base.DaemonThread;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Kills a process that computes too much, for one answer or in all, or that neither answers nor computes. The clock
 * alone blames nobody: on a loaded machine neither side may get a processor, and a process may be stopped from outside.
 */
final class Watchdog implements AutoCloseable {

    /** What it has found out about an exchange. */
    enum Verdict {
        /** The answer may still come. */
        PATIENT,
        /** The process has computed more than the limit. */
        COMPUTED,
        /** It has done nothing, although nothing that can be seen has kept it from running. */
        IDLE,
        /** It was stopped, or got no processor, for longer than anybody waits. */
        STALLED
    }

    private static final int POLL_MILLIS = 50;

    /** Shorter exchanges are never looked at: asking the system costs more than they do. */
    private static final long LOOK_NANOS = Duration.ofMillis(200).toNanos();

    private static final long LOOK_AT_LIFE_NANOS = Duration.ofSeconds(1).toNanos();

    /** Whoever does nothing may do so for that much longer than it may compute. */
    private static final int IDLE_FACTOR = 2;

    /** After that nobody waits for a processor: others of this process may, which counts too. */
    private static final int PROLONGED_MAX = 40;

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
     * @param limit what the process may compute for one exchange
     * @param life what it may compute in all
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

    /** What the process has computed so far does not count. Returns the part of it that nobody has taken yet. */
    synchronized long beginLife(Duration life) {
        look();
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

    /** Whether it killed the process because an answer did not come. */
    boolean hasBitten() {
        return verdict != Verdict.PATIENT;
    }

    Verdict verdict() {
        return verdict;
    }

    /** Whether it killed the process because it had computed too much in all. */
    boolean sawLifeSpent() {
        return lifeSpent;
    }

    /** What the process has computed since this was last asked. */
    synchronized long takeComputedNanos() {
        long more = computed - told;
        told = computed;
        return more;
    }

    /** The process will be killed by others. */
    @Override
    public void close() {
        look();
        closed = true;
    }

    private void watch() {
        long watched = IDLE;
        long watchedSince = IDLE;
        long looked = clock.nanos();
        ProcessorTime before = null;
        while (!closed && process.isAlive()) {
            long start = since;
            long now = clock.nanos();
            if (start != IDLE && start != watched && System.nanoTime() - start > LOOK_NANOS) {
                watched = start;
                before = times();
                stoppedNanos = 0;
                // Not since the exchange began: what was waited for until now is in no difference.
                watchedSince = clock.nanos();
            } else if (start != IDLE && start == watched && now - looked > LOOK_NANOS) {
                looked = now;
                ProcessorTime times = times();
                if (before.usedNanos() == 0 && times.usedNanos() > 0) {
                    // The first reading has failed, so the difference would include all earlier exchanges.
                    watched = IDLE;
                } else {
                    Verdict found = judge(now - watchedSince, times, before);
                    verdict = start == since ? found : Verdict.PATIENT;
                }
            } else if (now - looked > LOOK_AT_LIFE_NANOS) {
                looked = now;
                look();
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
        return elapsed > PROLONGED_MAX * Math.max(limitNanos, allowedNanos) ? Verdict.STALLED : Verdict.PATIENT;
    }

    private ProcessorTime times() {
        return look().plus(source.waitOfGrader());
    }

    /** A dead process tells nothing any more. */
    private synchronized ProcessorTime look() {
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
