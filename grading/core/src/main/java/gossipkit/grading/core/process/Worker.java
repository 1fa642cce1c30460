package gossipkit.grading.core.process;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.remote.wire.Frames;
import java.io.EOFException;
import java.io.IOException;
import tools.jackson.core.JacksonException;

/** A trusted process of a {@link WorkerPool}. Each frame to and from its {@link WorkerPipe} holds a record as JSON. */
public final class Worker {

    private final Process process;
    private final TemporaryFolder folder;
    private final Frames frames;
    private boolean ready;
    private volatile boolean killed;

    /** The worker has ended or is unusable. The message says how, such as "ended with exit code 9". */
    public static final class Died extends Exception {

        private static final long serialVersionUID = 1L;

        public Died(String message) {
            super(message);
        }
    }

    /** @param folder for the worker's temporary files; deleted when the worker is closed */
    Worker(Program program, TemporaryFolder folder) {
        this.folder = folder;
        try {
            process = program.start();
        } catch (IOException e) {
            folder.close();
            throw new GraderFault("a worker cannot be started: " + e.getMessage(), e);
        }
        frames = new Frames(process.getInputStream(), process.getOutputStream(), WorkerPipe.FRAME_BYTES_MAX);
    }

    public void send(Record request) throws Died {
        try {
            while (!ready) {
                // Skips any output before the READY byte. The end of the stream, -1, also stops the loop.
                ready = process.getInputStream().read() <= WorkerPipe.READY;
            }
            frames.send(WorkerPipe.encode(request));
        } catch (IOException brokenPipe) {
            throw killAndExplain();
        }
    }

    public <T> T receive(Class<T> type) throws Died {
        try {
            return WorkerPipe.decode(frames.receive(), type);
        } catch (EOFException closed) {
            throw killAndExplain();
        } catch (IOException | JacksonException unreadable) {
            kill();
            throw new Died("said something that is no report");
        }
    }

    private Died killAndExplain() {
        kill();
        return new Died(process.isAlive() ? "does not answer" : "ended with exit code " + process.exitValue());
    }

    /** Kills the worker and its descendants. Any thread may call this, and the pool replaces the worker. */
    public void kill() {
        killed = true;
        ProcessTree.kill(process);
    }

    boolean wasKilled() {
        return killed;
    }

    void close() {
        kill();
        folder.close();
    }
}
