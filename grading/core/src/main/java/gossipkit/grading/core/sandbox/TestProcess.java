package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.remote.host.Decoder;
import gossipkit.grading.remote.host.Encoder;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.host.Lists;
import gossipkit.grading.remote.host.Protocol;
import gossipkit.grading.remote.testrunner.TestMethod;
import gossipkit.grading.remote.testrunner.TestProtocol;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A warm process with one learner's tests in it. It has no implementation: the grader answers its calls, and only the
 * grader knows by which one. If a test ends the process, or must be stopped, the next run gets a new process.
 */
public final class TestProcess implements AutoCloseable {

    /** The libraries cache the classes of earlier runs, which would fill the memory. */
    private static final int RUNS_MAX = 1_000;

    /** No limit: each answer has one, and the caller watches {@link #computed}. */
    private static final Duration LIFE = Duration.ofDays(1);

    private final List<String> command;
    private final Encoder request = new Encoder(Protocol.FRAME_BYTES_MAX);
    private CompiledTests tests;
    private long seed;
    private ChildProcess child;
    private boolean loaded;
    private int runs;
    private Duration computed = Duration.ZERO;

    /** Answers the calls of one run. */
    @FunctionalInterface
    public interface Answers {

        /**
         * The result of a call; empty if the test is to stop.
         *
         * @throws IOException if it is no call
         */
        Optional<byte[]> to(byte[] call) throws IOException;
    }

    /** Starts it, so that it is ready when the tests are compiled. */
    TestProcess(List<String> command) {
        this.command = List.copyOf(command);
        start();
    }

    private void start() {
        child = new ChildProcess(command, Limits.COMPUTING_OF_TEST, LIFE);
        loaded = false;
        runs = 0;
    }

    /**
     * Gives it its tests; call this once, before anything else.
     *
     * @param randomSeed of all random numbers that the tests draw
     */
    public void load(CompiledTests compiled, long randomSeed) {
        tests = compiled;
        seed = randomSeed;
    }

    private void prepare(int kind) {
        if (runs >= RUNS_MAX) {
            close();
        }
        if (child == null) {
            start();
        }
        if (!loaded) {
            child.awaitHello("the host of tests");
            loaded = true;
            sendTests();
        }
        runs++;
        request.clear();
        request.u8(kind);
    }

    private void sendTests() {
        request.clear();
        request.u8(TestProtocol.LOAD);
        request.i64(seed);
        tests.classes().forEach((name, bytes) -> {
            request.text(name);
            request.blob(bytes);
        });
        try {
            exchange();
        } catch (IOException gone) {
            throw new GraderFault("the host of tests did not take the tests", gone);
        }
    }

    /** The test methods of a class. If it cannot be searched, one method without a name says why. */
    public List<TestMethod> find(String className) {
        prepare(TestProtocol.FIND);
        request.text(className);
        try {
            return Lists.read(exchange(), TestMethod::read);
        } catch (IOException gone) {
            String problem = "while JUnit looked for its tests, the class " + end().message();
            return List.of(new TestMethod("", className, className, "", "", false, problem));
        }
    }

    /**
     * Runs one test.
     *
     * @param earlier the tests to run before it, with the same classes
     * @param otherOrder whether sets and maps show their elements in the other one of two orders
     */
    public TestResult run(TestMethod test, List<TestMethod> earlier, boolean otherOrder, Answers answers) {
        prepare(TestProtocol.RUN);
        request.bool(otherOrder);
        request.text(test.id());
        Lists.write(request, earlier, (frame, one) -> frame.text(one.id()));
        try {
            Decoder answer = exchange();
            int kind = answer.u8();
            boolean goesOn = true;
            while (kind == TestProtocol.CALL && goesOn) {
                Optional<byte[]> result = answers.to(answer.takeRest());
                goesOn = result.isPresent();
                request.clear();
                request.bool(goesOn);
                result.ifPresent(request::raw);
                answer = exchange();
                kind = answer.u8();
            }
            return new TestResult(
                    outcome(kind), kind == TestProtocol.TRAPPED, answer.text(), answer.text(), answer.i32());
        } catch (IOException gone) {
            TestResult end = end();
            return new TestResult(end.outcome(), "the test " + end.message());
        }
    }

    /** The CPU time of all its processes so far; it is up to a second behind. */
    public Duration computed() {
        if (child != null) {
            computed = computed.plusNanos(child.takeComputedNanos());
        }
        return computed;
    }

    private Decoder exchange() throws IOException {
        child.send(request);
        Decoder answer = child.receive();
        child.answered();
        return answer;
    }

    private static Outcome outcome(int kind) throws IOException {
        return switch (kind) {
            case TestProtocol.PASSED -> Outcome.PASSED;
            case TestProtocol.FAILED -> Outcome.FAILED;
            case TestProtocol.NOT_RUN, TestProtocol.TRAPPED -> Outcome.NOT_RUN;
            default -> throw new IOException("no kind of outcome");
        };
    }

    /** Clears away a process that is of no more use, and says why it is not. */
    private TestResult end() {
        try {
            if (child.wasTooSlow()) {
                return new TestResult(
                        Outcome.TIMED_OUT,
                        "was stopped after " + Limits.COMPUTING_OF_TEST.toSeconds() + " s without a call or a result");
            }
            if (child.wasKilledFromOutside()) {
                throw new GraderFault("the process of the tests was killed from outside: is there enough memory?");
            }
            return new TestResult(Outcome.CRASHED, child.ranOutOfMemory() ? "ran out of memory" : "ended its process");
        } finally {
            close();
        }
    }

    @Override
    public void close() {
        if (child == null) {
            return;
        }
        if (loaded) {
            child.close();
        } else {
            child.closeUnused();
        }
        computed();
        child = null;
    }
}
