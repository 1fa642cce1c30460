package gossipkit.grading.remote.objects;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Runs one call on another thread, so that it can pause while the test answers a callback. Only one of the two threads
 * runs at any time.
 */
final class Coroutine {

    private static final ExecutorService THREADS = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "main");
        thread.setDaemon(true);
        return thread;
    });

    private final Semaphore callerMayRun = new Semaphore(0);
    private final Semaphore callMayRun = new Semaphore(0);
    private Thread thread;
    private byte[] message;
    private Throwable thrown;
    private boolean over;
    private boolean cancelled;

    /** Ends a call whose test is over. */
    private static final class Cancelled extends Error {
        private static final long serialVersionUID = 1L;

        Cancelled() {
            super("the test is over", null, false, false);
        }
    }

    /** Runs the call until it pauses or ends, and returns its message. */
    byte[] start(Supplier<byte[]> call) {
        THREADS.execute(() -> {
            thread = Thread.currentThread();
            try {
                message = call.get();
            } catch (RuntimeException | Error e) {
                thrown = e;
            }
            over = true;
            callerMayRun.release();
        });
        return await();
    }

    /** Lets the paused call go on with that message. */
    byte[] resume(byte[] answer) {
        message = answer;
        callMayRun.release();
        return await();
    }

    private byte[] await() {
        callerMayRun.acquireUninterruptibly();
        if (thrown instanceof Error error) {
            throw error;
        } else if (thrown != null) {
            throw (RuntimeException) thrown;
        }
        return message;
    }

    /** For the call: hands a message to the caller, and waits for the answer. */
    byte[] pause(byte[] question) {
        if (Thread.currentThread() != thread) {
            throw new IllegalStateException("an object of the test was called from another thread");
        }
        if (!cancelled) {
            message = question;
            callerMayRun.release();
            callMayRun.acquireUninterruptibly();
        }
        if (cancelled) {
            throw new Cancelled();
        }
        return message;
    }

    boolean isOver() {
        return over;
    }

    /** Makes the paused call throw, and waits until it has ended. */
    void cancel() {
        cancelled = true;
        callMayRun.release();
        callerMayRun.acquireUninterruptibly();
    }
}
