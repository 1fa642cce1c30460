package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.AsItIs;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.ForbiddenCall;
import gossipkit.grading.remote.host.PausableSteps;
import gossipkit.grading.remote.host.StarterTodo;
import gossipkit.grading.remote.host.Steps;
import gossipkit.grading.remote.testrunner.CheckAnswer.Usage;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingSupplier;

/**
 * Applies the limits to a submission that shares its JVM with a test. Each call that the test makes gets a new budget
 * of {@link Steps}. A run that was stopped fails, whoever catches the error.
 */
public final class CallMeter {
    /** The message of a test whose timeout expires between two calls. */
    public static final String TOO_SLOW = "the calls of this test together took longer than its timeout allows";

    private static final Duration THREADS_END_WITHIN = Duration.ofSeconds(2);
    private static final Duration TIMEOUT_MAX = Duration.ofMinutes(10);
    private static volatile CallMeter current = new CallMeter(new CallLimits(Long.MAX_VALUE, Long.MAX_VALUE));

    private final CallLimits limits;
    private final EndlessCall testOver = new EndlessCall("the test is over");
    private final CallTrace trace = new CallTrace();
    private long steps;
    private long stepsOfCallMax;
    private long calls;
    private long callsOfCase;
    private long callsOfCaseMax;
    private volatile TimedScope scope;
    private volatile String testLine = "";

    /** Thrown before each further call of the test; null while the test may go on. */
    private volatile Throwable halt;

    /** Fails the test without halting it, so that it can clean up for the next one. */
    private volatile Throwable failure;

    CallMeter(CallLimits limits) {
        this.limits = limits;
    }

    static CallMeter begin(CallLimits limits) {
        new CallMeter(limits).resume();
        return current;
    }

    /** Makes this the current meter, even after {@link #end}. If rows earn points, also clears an exceeded limit. */
    void resume() {
        halt = halt == testOver || limits.isByRow() && halt instanceof EndlessCall ? null : halt;
        scope = null;
        PausableSteps.setPaused(false);
        Steps.begin(untimedSteps());
        current = this;
    }

    private long untimedSteps() {
        return limits.grading().map(CallLimits.Grading::untimedSteps).orElse(limits.steps());
    }

    /** A test method calls this first. Its fixtures are outside its timeout. */
    public static void beginMethod() {
        current.beginScope(Duration.ofMillis(current.limits.timeoutMillis()));
        limitSleep(current.limits.timeoutMillis());
    }

    /** A learner's test calls this next, with the timeout that it declares. The kit's limits replace it, but for sleep. */
    public static void limitSleep(long timeoutMillis) {
        SleepTimeout.beginMethod(timeoutMillis);
    }

    /** A test's method that is too large to report its calls calls this first. Its calls share one budget. */
    public static void liftSteps() {
        if (current.stopped().isEmpty()) {
            Steps.limit(Long.MAX_VALUE / 2);
        }
    }

    /** A test method calls this before it returns or throws. */
    public static void leaveMethod() {
        current.switchScope(null);
        SleepTimeout.judgeMethod();
    }

    /** Ends the timeouts of a test method, if it has not left them itself. */
    static void endMethod() {
        SleepTimeout.endMethod();
        current.switchScope(null);
    }

    /** Replaces {@code assertTimeout} in tests. */
    public static void assertTimeout(Duration timeout, Executable work) throws Throwable {
        assertTimeout(timeout, withoutResult(work));
    }

    /** Replaces the {@code assertTimeout} that has a result. */
    public static <T> T assertTimeout(Duration timeout, ThrowingSupplier<T> work) throws Throwable {
        return timed(SleepTimeout.Kind.LAMBDA, timeout, work);
    }

    /** Replaces {@code assertTimeoutPreemptively} in tests. The work stays on this thread. */
    public static void assertTimeoutPreemptively(Duration timeout, Executable work) throws Throwable {
        assertTimeoutPreemptively(timeout, withoutResult(work));
    }

    /** Replaces the {@code assertTimeoutPreemptively} that has a result. */
    public static <T> T assertTimeoutPreemptively(Duration timeout, ThrowingSupplier<T> work) throws Throwable {
        return timed(SleepTimeout.Kind.PREEMPTIVE_LAMBDA, timeout, work);
    }

    private static ThrowingSupplier<Void> withoutResult(Executable work) {
        return () -> {
            work.execute();
            return null;
        };
    }

    private static <T> T timed(SleepTimeout.Kind kind, Duration timeout, ThrowingSupplier<T> work) throws Throwable {
        CallMeter meter = current;
        TimedScope outer = meter.scope;
        meter.beginScope(timeout);
        try {
            return SleepTimeout.run(kind, timeout, work);
        } finally {
            meter.switchScope(outer);
        }
    }

    private void beginScope(Duration timeout) {
        long millis = (timeout.compareTo(TIMEOUT_MAX) < 0 ? timeout : TIMEOUT_MAX).toMillis();
        if (millis > 0 && limits.grading().isPresent()) {
            switchScope(new TimedScope(millis, limits, steps + Steps.taken()));
        }
    }

    /** @param next null where no timeout applies */
    private synchronized void switchScope(TimedScope next) {
        if (next != scope && isCurrent()) {
            chargeLastCall();
            scope = next;
            // Each switch discards compiled code, so a pause lasts through the lambdas inside a timed method.
            PausableSteps.setPaused(PausableSteps.isPaused() && next != null && halt == null);
            if (halt == null) {
                Steps.limit(next == null ? untimedSteps() : next.stepsOfCall());
            }
        }
    }

    /** Charges the test's CPU time to the timeout that covers it now, if any. A watchdog thread calls this. */
    static Optional<TimedScope> sample(LongSupplier cpuNanos, BooleanSupplier isInSubmission) {
        CallMeter meter = current;
        synchronized (meter) {
            Optional<TimedScope> running = Optional.ofNullable(meter.scope).filter(any -> meter.halt == null);
            running.ifPresent(timed -> {
                timed.sample(cpuNanos.getAsLong(), isInSubmission.getAsBoolean());
                if (Steps.spent() == null
                        && timed.samplesOverdue() == 0
                        && timed.isCostlyToCount(meter.steps + Steps.taken())) {
                    PausableSteps.setPaused(true);
                }
            });
            return running;
        }
    }

    /** Tests call this before each call of their own, with their file and line. */
    public static void beforeCall(String line) {
        CallMeter meter = current;
        meter.trace.testContinues();
        meter.chargeLastCall();
        if (meter.halt != null) {
            PausableSteps.setPaused(false);
            throw AsItIs.thrown(meter.halt);
        }
        meter.testLine = line;
    }

    /** The submission calls this before it throws. A starter's TODO must not count as an expected exception. */
    public static void beforeThrow(Throwable thrown) {
        CallTrace.threw(thrown, null);
        if (StarterTodo.is(thrown)) {
            stop(thrown);
        }
    }

    /** Fails the test for that reason, whatever it catches. A test calls this in place of a call that cannot work. */
    public static void fail(String reason) {
        AssertionError failure = new AssertionError(reason);
        stop(failure);
        throw failure;
    }

    /** The trace stays empty unless the submission's classes are traced. */
    CallTrace trace() {
        return trace;
    }

    static CallTrace currentTrace() {
        return current.trace;
    }

    /** An exceeded limit or a forbidden call halts the test. Any other reason only makes it fail. */
    static void stop(Throwable reason) {
        if (!(reason instanceof EndlessCall || reason instanceof ForbiddenCall)) {
            current.failure = current.stopped().orElse(reason);
        } else if (current.halt == null
                || reason instanceof ForbiddenCall && !(current.halt instanceof ForbiddenCall)) {
            current.halt = reason;
        }
    }

    /** Starts a row of a test or a try of a property, which has its own call limit. */
    static void nextCase() {
        endMethod();
        current.callsOfCase = 0;
    }

    private void chargeLastCall() {
        if (halt != null) {
            return;
        }
        if (Steps.spent() != null) {
            stop(Steps.spent());
            return;
        }
        if (addSteps(Steps.renew()) && callsOfCase > limits.calls()) {
            stop(new EndlessCall(String.format(
                    Locale.ROOT,
                    "the test was stopped after %,d calls: a loop never ends, or calls the test's objects too often",
                    limits.calls())));
        }
        TimedScope timed = scope;
        if (timed != null && timed.samplesOverdue() > 0) {
            // The last call differs from run to run, so its line is not reported.
            testLine = "";
            stop(new EndlessCall(TOO_SLOW));
        }
    }

    /** Adds a call's steps to the totals. Returns whether the call has reached the submission at all. */
    private boolean addSteps(long taken) {
        if (taken > 0) {
            steps += taken;
            stepsOfCallMax = Math.max(stepsOfCallMax, taken);
            calls++;
            callsOfCaseMax = Math.max(callsOfCaseMax, ++callsOfCase);
        }
        return taken > 0;
    }

    /** The file and line of the test's last call; empty if it has made none. */
    String testLine() {
        return testLine;
    }

    /** Why the run was halted or must fail, if so. A forbidden call outranks any other reason. */
    Optional<Throwable> stopped() {
        if (failure != null && !(halt instanceof ForbiddenCall)) {
            return Optional.of(failure);
        }
        return Optional.ofNullable(halt == null ? Steps.spent() : halt);
    }

    /** Whether this run is still the latest. If it hangs, a later run begins without waiting for it. */
    boolean isCurrent() {
        return current == this;
    }

    /** Ends the run, and with it the threads that the test has left: they would spend the steps of the next run. */
    void end() {
        addSteps(Steps.renew());
        stop(testOver);
        switchScope(null);
        SleepTimeout.endMethod();
        // A submission may leave the thread interrupted.
        Thread.interrupted();
        Steps.spendAll();
        TestThreads.others().forEach(Thread::interrupt);
        TestThreads.awaitIdle(THREADS_END_WITHIN);
        Steps.end();
    }

    Usage usage() {
        return new Usage(steps, stepsOfCallMax, calls, callsOfCaseMax);
    }
}
