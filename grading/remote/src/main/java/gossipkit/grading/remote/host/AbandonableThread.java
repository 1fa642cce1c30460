package gossipkit.grading.remote.host;

/** Java cannot kill a thread, so one that does not return is abandoned. {@link Steps} stops it at its next step. */
public class AbandonableThread extends Thread {

    /** Every step asks, and most processes never abandon a thread. */
    private static volatile boolean anyAbandoned;

    private volatile boolean abandoned;

    protected AbandonableThread(Runnable work, String name) {
        super(work, name);
    }

    /** Also wakes the thread, if it waits. */
    public final void abandon() {
        abandoned = true;
        anyAbandoned = true;
        interrupt();
    }

    protected static boolean isCurrentAbandoned() {
        return anyAbandoned && currentThread() instanceof AbandonableThread thread && thread.abandoned;
    }
}
