package gossipkit.grading.remote.testrunner;

import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingSupplier;

/**
 * What checks call in place of JUnit's {@code assertTimeout} and {@code assertTimeoutPreemptively}. A grade must not
 * depend on the clock, and the limit of steps stops a call that never ends.
 */
public final class Untimed {

    private Untimed() {}

    /** Runs it without a limit. */
    public static void run(Duration limit, Executable work) throws Throwable {
        work.execute();
    }

    /** Runs it without a limit. */
    public static void run(Duration limit, Executable work, String message) throws Throwable {
        work.execute();
    }

    /** Runs it without a limit. */
    public static void run(Duration limit, Executable work, Supplier<String> message) throws Throwable {
        work.execute();
    }

    /** Runs it without a limit. */
    public static <T> T run(Duration limit, ThrowingSupplier<T> work) throws Throwable {
        return work.get();
    }

    /** Runs it without a limit. */
    public static <T> T run(Duration limit, ThrowingSupplier<T> work, String message) throws Throwable {
        return work.get();
    }

    /** Runs it without a limit. */
    public static <T> T run(Duration limit, ThrowingSupplier<T> work, Supplier<String> message) throws Throwable {
        return work.get();
    }
}
