package gossipkit.grading.remote.testrunner;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Finds the threads that a test has started. They are recognised by the context class loader that they inherit. */
final class TestThreads {
    private static final long POLL_NANOS = 200_000;

    private TestThreads() {}

    /** The threads of the test that this thread belongs to, without this one. */
    static List<Thread> others() {
        Thread self = Thread.currentThread();
        Thread[] all = new Thread[2 * Thread.activeCount()];
        return Arrays.stream(all, 0, Thread.enumerate(all))
                .filter(other -> other != self
                        && other.getContextClassLoader() instanceof TestLoader loader
                        && loader == self.getContextClassLoader())
                .toList();
    }

    /** Waits until no other thread of the test is runnable, or until the limit has passed. */
    static void awaitIdle(Duration limit) {
        long start = System.nanoTime();
        boolean busy = !others().isEmpty();
        while (busy && System.nanoTime() - start < limit.toNanos()) {
            LockSupport.parkNanos(POLL_NANOS);
            busy = others().stream().anyMatch(other -> other.getState() == Thread.State.RUNNABLE);
        }
    }
}
