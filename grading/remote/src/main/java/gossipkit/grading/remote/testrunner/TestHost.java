package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.Decoder;
import gossipkit.grading.remote.host.Encoder;
import gossipkit.grading.remote.host.Frames;
import gossipkit.grading.remote.host.Printed;
import gossipkit.grading.remote.host.Protocol;
import gossipkit.grading.remote.host.SetOrder;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The process: is given the tests, then runs one after another as it is told. */
public final class TestHost {
    /** Asks for the other order of sets: what depends on it is no behaviour that can be graded. */
    public static final String OTHER_ORDER = "other-order";

    private final Frames frames = Frames.ofStandardStreams();
    private final Encoder answer = new Encoder(Protocol.FRAME_BYTES_MAX);
    private FoundTests tests;

    private TestHost() {}

    /**
     * Serves the grader at the other end of the standard streams.
     *
     * @param arguments {@link #OTHER_ORDER}, or nothing
     */
    public static void main(String[] arguments) throws IOException {
        SetOrder.choose(List.of(arguments).contains(OTHER_ORDER));
        Printed.install();
        TestHost host = new TestHost();
        StandIn.places = new MemberPlaces(new GraderPipe(host.frames));
        host.serve();
        // Threads that tests have left behind must not keep the process alive.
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
            // The grader has no more tests.
        }
    }

    private void handle(Decoder request) throws IOException {
        answer.clear();
        if (request.u8() == TestProtocol.LOAD) {
            load(request);
        } else {
            tests.run(request.text()).writeTo(answer);
        }
        frames.send(answer);
    }

    private void load(Decoder request) throws IOException {
        SeedHook.seed = request.i64();
        TestLoader loader = new TestLoader(classes(request));
        // The engines look for classes, and for their own parts, by it.
        Thread.currentThread().setContextClassLoader(loader);
        try {
            tests = FoundTests.in(loader);
            answer.u8(TestProtocol.TESTS);
            tests.names().forEach(answer::text);
        } catch (ClassNotFoundException | LinkageError | RuntimeException broken) {
            answer.clear();
            answer.u8(TestProtocol.BROKEN);
            answer.text(TestOutcome.text(broken));
        }
    }

    private static Map<String, byte[]> classes(Decoder request) throws IOException {
        TreeMap<String, byte[]> classes = new TreeMap<>();
        while (request.hasMore()) {
            classes.put(request.text(), request.blob());
        }
        return classes;
    }
}
