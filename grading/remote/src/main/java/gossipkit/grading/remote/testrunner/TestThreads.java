package gossipkit.grading.remote.testrunner;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** The threads of a test. They inherit its class loader, which tells them from all others. */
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

    /** Waits until no other thread of the test has work to do, but at most so long. */
    static void awaitIdle(Duration limit) {

        long start = System.nanoTime();
        boolean busy = !others().isEmpty();
        while (busy && System.nanoTime() - start < limit.toNanos()) {
            LockSupport.parkNanos(POLL_NANOS);
            busy = others().stream().anyMatch(other -> other.getState() == Thread.State.RUNNABLE);
        }
    }
}
