package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.client.Pipe;
import gossipkit.grading.remote.host.Decoder;
import gossipkit.grading.remote.host.Encoder;
import gossipkit.grading.remote.host.Frames;
import gossipkit.grading.remote.host.Protocol;
import java.io.IOException;
import java.util.function.Supplier;

/** Sends the calls of tests to the grader, which alone knows whom they are for. */
final class GraderPipe implements Pipe {

    private final Frames frames;
    private final Encoder request = new Encoder(Protocol.FRAME_BYTES_MAX);
    private long exchanges;

    GraderPipe(Frames frames) {
        this.frames = frames;
    }

    @Override
    public Encoder request() {
        request.clear();
        request.u8(TestProtocol.CALL);
        return request;
    }

    @Override
    public <T> T exchange(Supplier<String> call, Results<T> results) {
        try {
            frames.send(request);
            Decoder answer = frames.receive();
            exchanges++;
            return results.read(answer);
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
