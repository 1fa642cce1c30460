package gossipkit.grading.remote.host;

import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Frames;
import gossipkit.grading.remote.wire.Lists;
import gossipkit.grading.remote.wire.Protocol;
import java.io.IOException;

/**
 * Tells the grader in which line a call is that does not return, and whether it waits. What to do about it is the
 * grader's decision.
 */
final class StuckWatch implements Runnable {

    private static final int POLL_MILLIS = 50;
    private static final long PATIENCE_NANOS = 600_000_000;
    private static final long IDLE = 0;

    private final Thread caller = Thread.currentThread();
    private final Frames frames;
    private volatile long since = IDLE;
    private volatile SubmissionLoader submission;
    private long toldCall = IDLE;
    private int toldKind;

    private StuckWatch(Frames frames) {
        this.frames = frames;
    }

    /** Watches the thread that calls this. */
    static StuckWatch start(Frames frames) {
        StuckWatch watch = new StuckWatch(frames);
        Thread thread = new Thread(watch, "watch");
        thread.setDaemon(true);
        thread.setPriority(Thread.MAX_PRIORITY);
        thread.start();
        return watch;
    }

    void begins(SubmissionLoader loader) {
        submission = loader;
        since = System.nanoTime() | 1;
    }

    void ends() {
        since = IDLE;
    }

    @Override
    public void run() {
        while (true) {
            long start = since;
            if (start != IDLE && System.nanoTime() - start > PATIENCE_NANOS) {
                look(start);
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void look(long call) {
        StackTraceElement[] stack = caller.getStackTrace();
        // To Java, a thread is runnable while it waits in a call of the system.
        boolean waits = caller.getState() != Thread.State.RUNNABLE || stack.length > 0 && stack[0].isNativeMethod();
        int kind = waits ? Protocol.WAITING : Protocol.STUCK;
        if (call == since && (call != toldCall || kind != toldKind)) {
            toldCall = call;
            toldKind = kind;
            tell(kind, stack);
        }
    }

    private void tell(int kind, StackTraceElement[] stack) {
        Encoder frame = new Encoder(Protocol.FRAME_BYTES_MAX);
        frame.u8(kind);
        Lists.nullable(frame, ThrownText.newestFrame(stack, submission).orElse(null), ThrownText::write);
        try {
            frames.send(frame);
        } catch (IOException e) {
            // Nobody listens any more: the grader has gone, and this process will follow it.
            Runtime.getRuntime().halt(0);
        }
    }
}
