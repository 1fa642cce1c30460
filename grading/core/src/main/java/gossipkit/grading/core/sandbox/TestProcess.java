package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.AwakeClock;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Decoder;
import gossipkit.grading.remote.host.Encoder;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.host.Protocol;
import gossipkit.grading.remote.host.TooMuch;
import gossipkit.grading.remote.testrunner.TestProtocol;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/**
 * A process with somebody's tests in it. It is given no implementation: what tests call is in another process, and only
 * the grader knows which one it is.
 */
final class TestProcess implements AutoCloseable {

    /** Nobody gets there who does not sleep between calls, which no test can without a trick. */
    private static final long ASLEEP_NANOS = Duration.ofMinutes(10).toNanos();

    /** Which of the limits is met first may depend on the machine: a report tells them in the same words. */
    private static final String STOPPED = String.format(
            Locale.ROOT,
            "was stopped: one test may take %d s and %,d calls, all tests together %d s of computing",
            Limits.COMPUTING_OF_TEST.toSeconds(),
            Limits.CALLS_OF_TEST,
            Limits.COMPUTING_OF_TESTS.toSeconds());

    private final ChildProcess child;
    private final CompiledTests tests;
    private final Encoder request = new Encoder(Protocol.FRAME_BYTES_MAX);

    /**
     * Starts it.
     *
     * @param runs how often all tests are to be run
     * @throws gossipkit.grading.core.base.GraderFault if it cannot be started
     */
    TestProcess(List<String> command, CompiledTests tests, int runs) {
        this.tests = tests;
        child = new ChildProcess(command, Limits.COMPUTING_OF_TEST, Limits.COMPUTING_OF_TESTS.multipliedBy(runs));
        child.awaitHello("the host of tests");
    }

    /**
     * Gives it the tests.
     *
     * @param seed rules what properties are tried with
     * @return the names of the tests that it finds
     * @throws Ungradable if it finds none
     */
    TreeSet<String> load(long seed) throws Ungradable {
        request.clear();
        request.u8(TestProtocol.LOAD);
        request.i64(seed);
        try {
            tests.classes().forEach((name, bytes) -> {
                request.text(name);
                request.blob(bytes);
            });
            return names(exchange());
        } catch (TooMuch e) {
            throw unusable("they are too large");
        } catch (IOException gone) {
            throw unusable("their process " + howItEnded() + " while it looked for tests");
        }
    }

    private TreeSet<String> names(Decoder answer) throws IOException, Ungradable {
        if (answer.u8() != TestProtocol.TESTS) {
            throw unusable(answer.text());
        }
        TreeSet<String> names = new TreeSet<>();
        while (answer.hasMore()) {
            names.add(answer.text());
        }
        return names;
    }

    private Ungradable unusable(String why) {
        return new Ungradable(Verdict.NOT_FOUND, tests.name(), "the tests cannot be loaded: " + why);
    }

    /**
     * Runs one test; after one that crashed or timed out, neither process is of use.
     *
     * @param implementation what it is to meet
     */
    TestResult run(String name, ImplementationProcess implementation) {
        request.clear();
        request.u8(TestProtocol.RUN);
        request.text(name);
        AwakeClock clock = new AwakeClock(System::nanoTime, Limits.COMPUTING_OF_TEST);
        try {
            Decoder answer = exchange();
            int kind = answer.u8();
            for (int calls = 1; kind == TestProtocol.CALL; calls++) {
                if (calls > Limits.CALLS_OF_TEST || clock.nanos() > ASLEEP_NANOS) {
                    return new TestResult(Outcome.TIMED_OUT, "the test " + STOPPED);
                }
                request.clear();
                implementation.answer(answer, request);
                answer = exchange();
                kind = answer.u8();
            }
            return new TestResult(outcome(kind), answer.text());
        } catch (HostGone gone) {
            return new TestResult(
                    gone.reason() == HostGone.Reason.TIMED_OUT ? Outcome.TIMED_OUT : Outcome.CRASHED,
                    "a call of the test did not return");
        } catch (IOException gone) {
            return new TestResult(wasStopped() ? Outcome.TIMED_OUT : Outcome.CRASHED, "the test " + howItEnded());
        }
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
            case TestProtocol.NOT_RUN -> Outcome.NOT_RUN;
            default -> throw new IOException("no kind of outcome");
        };
    }

    private String howItEnded() {
        if (wasStopped()) {
            return STOPPED;
        }
        return child.ranOutOfMemory() ? "ran out of memory" : "ended its process";
    }

    private boolean wasStopped() {
        return child.wasTooSlow() || child.wasTooCostly();
    }

    @Override
    public void close() {
        child.close();
    }
}
