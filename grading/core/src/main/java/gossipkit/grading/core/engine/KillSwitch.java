package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.AwakeClock;
import gossipkit.grading.core.base.GraderFault;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs the subject on another thread, and goes on without it when it does not return. What counts is what the thread
 * computes: on a loaded machine every run takes longer by the clock. Steps find most slow or endless calls earlier, and
 * {@link gossipkit.grading.remote.host.BlockingCallGuard} most calls that block.
 */
public final class KillSwitch {

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Duration LIMIT_AT_BREAKPOINTS = Duration.ofDays(1);
    private static final String DEBUGGER = "-agentlib:jdwp";

    private static final int PATIENCE = 3;

    /** Each look costs an exception, with its stack. */
    private static final int LOOKS_WITHIN_LIMIT = 20;

    /** A thread that computes nothing at all gets that much more by the clock. */
    private static final int IDLE_FACTOR = 10;

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Duration limit;
    private final AwakeClock clock;
    private int timeOuts;
    private WorkerThread worker;
    private ExecutorService executor;
    private long seenRun;
    private long computedBefore;
    private long computedLast;
    private long idleSince;

    /** @param limit what one run may compute */
    public KillSwitch(Duration limit) {
        this(limit, System::nanoTime);
    }

    KillSwitch(Duration limit, LongSupplier nanoTime) {
        this.limit = limit;
        this.clock = new AwakeClock(nanoTime, limit);
        renewWorker();
    }

    /** What one run may compute: it needs a few milliseconds, or as long as somebody looks at it in a debugger. */
    public static Duration limit() {
        boolean debugged = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(argument -> argument.startsWith(DEBUGGER));
        return debugged ? LIMIT_AT_BREAKPOINTS : LIMIT;
    }

    public Duration limitOfRun() {
        return limit;
    }

    /** A new subject starts with a clean record. */
    public void newSubject() {
        timeOuts = 0;
    }

    /** Whether a thread of this subject was abandoned, and may still run. */
    public boolean hasAbandonedThread() {
        return timeOuts > 0;
    }

    /**
     * Whether the subject has hung {@value #PATIENCE} times. Its abandoned threads go on, and take the processor from
     * what comes after: whoever has hung so often will hang again.
     */
    public boolean hasHadEnough() {
        return timeOuts >= PATIENCE;
    }

    /**
     * @param run one run, which reports what happened as its result
     * @throws TimedOut if it does not return in time
     * @throws GraderFault if it throws
     */
    public <T> T call(Supplier<T> run) throws TimedOut {
        Stopwatch stopwatch = new Stopwatch();
        return watch(() -> stopwatch.timed(run), stopwatch);
    }

    /**
     * @param runs one run after another, each timed by the stopwatch
     * @param stopwatch a new one
     * @throws TimedOut if one of the runs does not return in time; the others are not done then
     * @throws GraderFault if the work throws, or the machine does not let it run
     */
    public <T> T watch(Callable<T> runs, Stopwatch stopwatch) throws TimedOut {
        Future<T> result = executor.submit(runs);
        while (true) {
            try {
                return result.get(limit.toNanos() / LOOKS_WITHIN_LIMIT, TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                look(stopwatch);
            } catch (ExecutionException e) {
                throw new GraderFault("a check crashed: " + e.getCause(), e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new GraderFault("interrupted", e);
            }
        }
    }

    private void look(Stopwatch stopwatch) throws TimedOut {
        long run = stopwatch.run();
        long computed = THREADS.getThreadCpuTime(worker.threadId());
        long now = clock.nanos();
        boolean idle = run == seenRun && computed == computedLast;
        computedBefore = run == seenRun ? computedBefore : computed;
        idleSince = idle ? idleSince : now;
        seenRun = run;
        computedLast = computed;
        boolean overLimit =
                computed - computedBefore > stopwatch.allowedOr(limit).toNanos();
        if (run == Stopwatch.IDLE || !idle && !overLimit) {
            return;
        }
        WorkerSnapshot snapshot = WorkerSnapshot.of(worker);
        boolean hangs = overLimit || snapshot.waitsInSubject() || now - idleSince > IDLE_FACTOR * limit.toNanos();
        if (hangs && stopwatch.expire(run)) {
            abandonWorker();
            if (!overLimit && !snapshot.waits()) {
                throw new GraderFault("a check did not run: a process was stopped, or the machine is overloaded");
            }
            throw overLimit ? TimedOut.computing(limit, snapshot.place()) : TimedOut.waiting(snapshot.place());
        }
    }

    private void abandonWorker() {
        timeOuts++;
        executor.shutdown();
        worker.abandon();
        GuardedObject.endAbandonedCall();
        renewWorker();
    }

    private void renewWorker() {
        executor = Executors.newSingleThreadExecutor(work -> worker = new WorkerThread(work));
    }
}
