package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.process.ChildProcess;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.remote.host.StandIns;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckProgress;
import gossipkit.grading.remote.testrunner.CheckRequest;
import gossipkit.grading.remote.testrunner.LinkedClasses;
import gossipkit.grading.remote.testrunner.TestMethod;
import gossipkit.grading.remote.testrunner.TestProtocol;
import gossipkit.grading.remote.wire.Codec;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Lists;
import gossipkit.grading.remote.wire.Protocol;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A warm process with tests in it. In an imported lab it has the implementation too. In any other, the grader answers
 * its calls. If a test ends the process, or must be stopped, the next run gets a new process.
 */
public final class TestProcess implements AutoCloseable {

    /** The libraries cache the classes of earlier runs, which would fill the memory. */
    private static final int RUNS_MAX = 1_000;

    /** No limit: each answer has one, and the caller watches {@link #computed}. */
    private static final Duration LIFE = Duration.ofDays(1);

    /** After so much CPU time in one turn, it pays to begin again with the optimising compiler. */
    private static final Duration SHORT_TURN = Duration.ofSeconds(3);

    private final Duration limit;
    private final Path jars;
    private final Encoder request = new Encoder(Protocol.FRAME_BYTES_MAX);
    private Hosts hosts;
    private Hosts forLongTurns;
    private Map<String, byte[]> tests;
    private LinkedClasses subject = LinkedClasses.NONE;
    private LinkedClasses sent;
    private long seed;
    private String files = "";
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
    public TestProcess(Hosts hosts, Duration limit, Path jars) {
        this.hosts = hosts;
        this.forLongTurns = hosts;
        this.limit = limit;
        this.jars = jars;
        start();
    }

    public static Hosts hosts(List<String> command, Duration limit) {
        return () -> new ChildProcess(command, limit, LIFE);
    }

    /** Checks move to those hosts for good when one of them takes long. */
    public TestProcess movingTo(Hosts optimising) {
        forLongTurns = optimising;
        return this;
    }

    private void start() {
        child = hosts.next();
        sent = LinkedClasses.NONE;
        loaded = false;
        runs = 0;
    }

    /**
     * Gives it its tests; call this before anything else.
     *
     * @param randomSeed of all random numbers that the tests draw
     */
    public void load(CompiledTests compiled, long randomSeed) {
        tests = new TreeMap<>(compiled.classes());
        tests.replaceAll((name, bytes) -> StandIns.usedIn(bytes));
        seed = randomSeed;
    }

    /** Gives a learner's tests the visible files of that lab; call this before the first run. */
    public void useFilesOf(Lab lab) {
        files = jars.resolve(lab.id()).toString();
    }

    public void loadChecks(Map<String, byte[]> checks) {
        if (loaded && tests != checks && child != null) {
            tests = checks;
            sendTests();
        }
        tests = checks;
    }

    /** From now on the tests of an imported lab run on those classes. */
    public void use(LinkedClasses classes) {
        subject = classes;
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
        if (sent != subject) {
            request.clear();
            request.u8(TestProtocol.SUBJECT);
            Codec.of(LinkedClasses.class).write(request, subject);
            sendClasses();
            sent = subject;
        }
        runs++;
        child.allow(limit);
        child.allowSleep(Duration.ZERO);
        request.clear();
        request.u8(kind);
    }

    private void sendTests() {
        request.clear();
        request.u8(TestProtocol.LOAD);
        request.i64(seed);
        request.text(files);
        request.classes(tests);
        sendClasses();
    }

    private void sendClasses() {
        try {
            child.exchange(request);
        } catch (IOException gone) {
            throw new GraderFault("the host of tests did not take the tests", gone);
        }
    }

    /** The test methods of a class. If it cannot be searched, one method without a name says why. */
    public List<TestMethod> find(String className) {
        prepare(TestProtocol.FIND);
        request.text(className);
        try {
            return Lists.readAll(child.exchange(request), TestMethod.class);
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
     * @param failedRowsMax when more rows have failed, calls get no more answers
     */
    public TestResult run(
            TestMethod test, List<TestMethod> earlier, boolean otherOrder, int failedRowsMax, Answers answers) {
        prepare(TestProtocol.RUN);
        request.bool(otherOrder);
        request.i32(failedRowsMax);
        request.text(test.id());
        Lists.write(request, earlier, (frame, one) -> frame.text(one.id()));
        try {
            Decoder answer = child.exchange(request);
            int kind = answer.u8();
            boolean goesOn = true;
            while (kind == TestProtocol.CALL && goesOn) {
                Optional<byte[]> result = answers.to(answer.takeRest());
                goesOn = result.isPresent();
                request.clear();
                request.bool(goesOn);
                result.ifPresent(request::raw);
                answer = child.exchange(request);
                kind = answer.u8();
            }
            return TestResult.read(kind, answer);
        } catch (IOException gone) {
            TestResult end = end();
            return new TestResult(end.outcome(), "the test " + end.message());
        }
    }

    /** Each turn of a check gets the whole limit of time. */
    public void check(List<CheckRequest> checks, Consumer<CheckProgress> listener) {
        prepare(TestProtocol.CHECK);
        Lists.write(request, checks, Codec.of(CheckRequest.class)::write);
        Duration allowed = limit;
        try {
            child.send(request);
            Decoder answer = child.receive();
            request.clear();
            while (answer.hasMore()) {
                CheckProgress progress =
                        (CheckProgress) Codec.of(CheckProgress.class).read(answer);
                if (progress.index() < 0 || progress.index() >= checks.size()) {
                    throw new IOException("no such check");
                }
                if (hosts != forLongTurns && progress.slowCall().equals(Optional.of(CheckProgress.SlowCall.OVERDUE))) {
                    checkOptimised(checks, listener);
                    return;
                }
                listener.accept(progress);
                if (progress.slowCall().isEmpty()) {
                    child.answered();
                    CallLimits limits = checks.get(progress.index()).limits();
                    allowed = limits.computing(limit);
                    child.allowSleep(limits.sleep());
                    child.allow(hosts == forLongTurns ? allowed : SHORT_TURN);
                    child.send(request);
                }
                answer = child.receive();
            }
            child.answered();
        } catch (IOException gone) {
            if (hosts != forLongTurns && child.wasTooSlow() && !child.wasIdle()) {
                checkOptimised(checks, listener);
                return;
            }
            HostGone stopped = HostGone.inTest(child.wasIdle(), allowed);
            TestResult end = end();
            throw end.outcome() == Outcome.TIMED_OUT
                    ? stopped
                    : new HostGone(HostGone.Reason.CRASHED, "the test " + end.message());
        }
    }

    private void checkOptimised(List<CheckRequest> checks, Consumer<CheckProgress> listener) {
        close();
        hosts = forLongTurns;
        check(checks, listener);
    }

    /** One request that runs no test, and its answer. */
    public <T> T ask(int kind, Consumer<Encoder> content, Decoder.Reader<T> answer) {
        prepare(kind);
        runs--;
        content.accept(request);
        try {
            return answer.read(child.exchange(request));
        } catch (IOException gone) {
            TestResult end = end();
            throw new HostGone(
                    end.outcome() == Outcome.TIMED_OUT ? HostGone.Reason.TIMED_OUT : HostGone.Reason.CRASHED,
                    end.message());
        }
    }

    /** The CPU time of all its processes so far; it is up to a second behind. */
    public Duration computed() {
        if (child != null) {
            computed = computed.plusNanos(child.takeComputedNanos());
        }
        return computed;
    }

    /** Clears away a process that is of no more use, and says why it is not. */
    private TestResult end() {
        try {
            if (child.wasTooSlow()) {
                return new TestResult(
                        Outcome.TIMED_OUT, "was stopped after " + limit.toSeconds() + " s without a call or a result");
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
