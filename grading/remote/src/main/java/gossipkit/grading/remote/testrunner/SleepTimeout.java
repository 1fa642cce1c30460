package gossipkit.grading.remote.testrunner;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.ThrowingSupplier;
import org.opentest4j.AssertionFailedError;

/**
 * Sums the simulated sleep under one timeout. Under JUnit, the timed code takes at least that long on any machine, so
 * the sum needs no allowance, unlike the CPU time in a {@link TimedScope}. Only the thread that began the timeout is
 * charged, since the test need not wait for the others.
 */
final class SleepTimeout {

    /** What the timeout covers, which decides how JUnit ends the code. */
    enum Kind {
        /** A test method: the test fails at once, whatever it catches. */
        METHOD,
        /** The lambda of {@code assertTimeout}: it runs to its end, and then the assertion fails. */
        LAMBDA,
        /** The lambda of {@code assertTimeoutPreemptively}: the assertion fails at once. */
        PREEMPTIVE_LAMBDA
    }

    /** What {@link #nanosLeft} gives outside of any timeout. */
    static final long UNLIMITED = Long.MAX_VALUE;

    private static final ThreadLocal<SleepTimeout> INNERMOST = new ThreadLocal<>();

    private final Kind kind;
    private final long timeoutNanos;
    private final SleepTimeout outer = INNERMOST.get();
    private Duration slept = Duration.ZERO;
    private AssertionFailedError failure;

    private SleepTimeout(Kind kind, Duration timeout) {
        this.kind = kind;
        this.timeoutNanos = Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
    }

    /** @param timeoutMillis 0 if the method has no timeout */
    static void beginMethod(long timeoutMillis) {
        endMethod();
        if (timeoutMillis > 0) {
            INNERMOST.set(new SleepTimeout(Kind.METHOD, Duration.ofMillis(timeoutMillis)));
        }
    }

    static void endMethod() {
        INNERMOST.remove();
    }

    /** Ends the method's timeout, and fails the test if it has slept for longer. */
    static void judgeMethod() {
        SleepTimeout own = INNERMOST.get();
        endMethod();
        if (own != null && own.isExceeded()) {
            throw own.failure();
        }
    }

    /** Runs the lambda of an assertion. A test may catch the failure, as it may catch JUnit's. */
    static <T> T run(Kind kind, Duration timeout, ThrowingSupplier<T> work) throws Throwable {
        SleepTimeout own = new SleepTimeout(kind, timeout);
        INNERMOST.set(own);
        try {
            T result = work.get();
            if (!own.isExceeded()) {
                return result;
            }
        } catch (Throwable thrown) {
            if (kind == Kind.LAMBDA || !own.isExceeded()) {
                throw thrown;
            }
        } finally {
            INNERMOST.set(own.outer);
        }
        throw own.failure();
    }

    /** How long this thread may still sleep before a timeout ends it. */
    static long nanosLeft() {
        long left = UNLIMITED;
        for (SleepTimeout timeout = INNERMOST.get(); timeout != null; timeout = timeout.outer) {
            left = Math.min(left, timeout.left());
        }
        return left;
    }

    /** Charges a sleep of this thread to the timeouts around it, and throws if one of them ends the code. */
    static void charge(long nanos) {
        SleepTimeout preempting = null;
        long waited = nanos;
        for (SleepTimeout timeout = INNERMOST.get(); timeout != null; timeout = timeout.outer) {
            long left = timeout.left();
            timeout.slept = timeout.slept.plusNanos(waited);
            if (timeout.isExceeded() && timeout.kind != Kind.LAMBDA) {
                preempting = timeout;
                // The code around the assertion waits only until the deadline.
                waited = left;
            }
        }
        if (preempting != null) {
            throw preempting.failure();
        }
    }

    private long sleptNanos() {
        return TimeUnit.NANOSECONDS.convert(slept);
    }

    private long left() {
        return Math.max(0, timeoutNanos - sleptNanos());
    }

    private boolean isExceeded() {
        return sleptNanos() > timeoutNanos;
    }

    /** Made once, without the submission's frames: the report then names the test's line, and no crash. */
    private AssertionFailedError failure() {
        if (failure == null) {
            failure = new AssertionFailedError(String.format(
                    Locale.ROOT,
                    "the timeout is %,d ms, but the code sleeps for at least %,d ms",
                    TimeUnit.NANOSECONDS.toMillis(timeoutNanos),
                    TimeUnit.MILLISECONDS.convert(slept)));
            if (Thread.currentThread().getContextClassLoader() instanceof TestLoader loader) {
                failure.setStackTrace(Stream.of(failure.getStackTrace())
                        .filter(frame -> !loader.isOfSubmission(frame.getClassName()))
                        .toArray(StackTraceElement[]::new));
            }
        }
        return failure;
    }
}
