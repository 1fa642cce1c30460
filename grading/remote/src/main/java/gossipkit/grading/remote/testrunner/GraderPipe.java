package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.client.Pipe;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Frames;
import gossipkit.grading.remote.wire.Protocol;
import java.io.IOException;
import java.util.function.Supplier;

/** Sends the calls of one run to the grader, which alone knows whom they are for. */
final class GraderPipe implements Pipe {

    /** The result of the run is known, so its calls get no more answers. */
    private static final class RunIsOver extends Error {

        private static final long serialVersionUID = 1L;

        RunIsOver() {
            super("no test is running", null, false, false);
        }
    }

    private final Frames frames;
    private final Encoder request = new Encoder(Protocol.FRAME_BYTES_MAX);
    private long exchanges;
    private boolean closed;

    GraderPipe(Frames frames) {
        this.frames = frames;
    }

    /** From now on each call throws. */
    void close() {
        closed = true;
    }

    @Override
    public Encoder request() {
        request.clear();
        request.u8(TestProtocol.CALL);
        return request;
    }

    @Override
    public <T> T exchange(Supplier<String> call, Decoder.Reader<T> results) {
        try {
            if (!closed) {
                frames.send(request);
                Decoder answer = frames.receive();
                exchanges++;
                if (answer.bool()) {
                    return results.read(answer);
                }
            }
            close();
            throw new RunIsOver();
        } catch (IOException graderGone) {
            Runtime.getRuntime().halt(0);
            throw new IllegalStateException(graderGone);
        }
    }

    @Override
    public long exchanges() {
        return exchanges;
    }
}
