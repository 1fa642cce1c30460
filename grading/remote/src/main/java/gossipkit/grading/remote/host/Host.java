package gossipkit.grading.remote.host;

import gossipkit.grading.remote.wire.Codec;
import gossipkit.grading.remote.wire.Contract;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Frames;
import gossipkit.grading.remote.wire.Protocol;
import java.io.EOFException;
import java.io.IOException;

/** The process: reads a frame, makes its calls, answers, until the grader closes the pipe. */
public final class Host {

    private static final Codec OBSERVATIONS = Codec.of(Observations.class);

    private final Frames frames;
    private final StuckWatch watch;
    private final Printed printed;
    private final Encoder answer = new Encoder(Protocol.FRAME_BYTES_MAX);
    private SubmissionLoader submission;
    private Calls calls;

    private Host(Frames frames) {
        this.frames = frames;
        this.watch = StuckWatch.start(frames);
        this.printed = Printed.install();
    }

    /** Serves the grader at the other end of the standard streams. */
    public static void main(String[] arguments) throws IOException {
        new Host(Frames.ofStandardStreams()).serve();
        // Threads of the submission must not keep the process alive.
        Runtime.getRuntime().halt(0);
    }

    private void serve() throws IOException {
        answer.u8(Protocol.HELLO);
        answer.i32(Protocol.VERSION);
        frames.send(answer);
        try {
            while (true) {
                handle(frames.receive());
            }
        } catch (EOFException e) {
            // The grader has no more calls.
        }
    }

    private void handle(Decoder request) throws IOException {
        answer.clear();
        answer.u8(Protocol.ANSWER);
        switch (request.u8()) {
            case Protocol.LOAD -> load(request);
            case Protocol.COVERAGE -> Coverage.write(answer, Coverage.take());
            default -> make(request);
        }
        int tail = answer.position();
        answer.i64(calls == null ? 0 : calls.takeSteps());
        OBSERVATIONS.write(answer, submission.observations());
        answer.raw(printed.takeRecent());
        answer.i32(answer.position() - tail);
        frames.send(answer);
    }

    private void make(Decoder request) throws IOException {
        while (request.hasMore()) {
            watch.begins(submission);
            calls.next(request, answer);
            watch.ends();
        }
    }

    private void load(Decoder request) throws IOException {
        SetOrder.choose(false);
        Contract contract = Contract.read(request);
        String className = request.text();
        submission = new SubmissionLoader(request.classes(), contract.type());
        try {
            calls = new Calls(Class.forName(className, false, submission), contract, submission, HostWrapper.NONE);
            answer.u8(Protocol.RETURNED);
        } catch (Throwable unusable) {
            answer.u8(Protocol.THREW);
        }
    }
}
