package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.files.CheckFiles;
import gossipkit.grading.remote.host.DefaultZone;
import gossipkit.grading.remote.host.Printed;
import gossipkit.grading.remote.host.SetOrder;
import gossipkit.grading.remote.host.jdk.MemberJvm;
import gossipkit.grading.remote.sequence.PlaySettings;
import gossipkit.grading.remote.sequence.Playback;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.SequenceComparison;
import gossipkit.grading.remote.wire.Codec;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Frames;
import gossipkit.grading.remote.wire.Lists;
import gossipkit.grading.remote.wire.Protocol;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.UniqueId;

/** The process: it gets the tests of one learner or of an imported lab, and runs them as often as it is told. */
public final class TestHost {

    private final Frames frames = Frames.ofStandardStreams();
    private final Encoder answer = new Encoder(Protocol.FRAME_BYTES_MAX);
    private final Map<String, byte[]> classes = new HashMap<>();

    private LinkedClasses subject = LinkedClasses.NONE;
    private Optional<Path> files = Optional.empty();
    private CallMeter meter;
    private SequenceRunner sequences;

    private TestHost() {}

    /** Serves the grader at the other end of the standard streams. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        SetOrder.choose(false);
        Printed.install();
        System.setIn(InputStream.nullInputStream());
        new TestHost().serve();
        // Threads that tests have left behind must not keep the process alive.
        Runtime.getRuntime().halt(0);
    }

    private void serve() throws IOException, InterruptedException {
        answer.u8(Protocol.HELLO);
        answer.i32(Protocol.VERSION);
        frames.send(answer);
        try {
            while (true) {
                handle(frames.receive());
                // An interrupt by a submission must not end this thread's wait for the next run.
                Thread.interrupted();
            }
        } catch (EOFException e) {
            // The grader has no more tests.
        }
    }

    private void handle(Decoder request) throws IOException, InterruptedException {
        answer.clear();
        switch (request.u8()) {
            case TestProtocol.LOAD -> load(request);
            case TestProtocol.FIND -> find(request.text());
            case TestProtocol.LIST -> list(Lists.read(request, Decoder::text));
            case TestProtocol.SUBJECT -> {
                subject = (LinkedClasses) Codec.of(LinkedClasses.class).read(request);
                sequences = null;
            }
            case TestProtocol.RECORD -> Lists.write(answer, CallTrace.record(request.bool()), Sequence::write);
            case TestProtocol.OBSERVE ->
                Lists.write(
                        answer,
                        sequences().observe(Lists.read(request, Sequence::read), settings(request)),
                        Playback::write);
            case TestProtocol.COMPARE ->
                Lists.write(
                        answer,
                        sequences().compare(Lists.read(request, Sequence::read), settings(request)),
                        Codec.of(SequenceComparison.class)::write);
            case TestProtocol.CHECK -> check(Lists.readAll(request, CheckRequest.class));
            default -> run(request.bool(), request.i32(), request.text(), Lists.read(request, Decoder::text));
        }
        frames.send(answer);
    }

    private SequenceRunner sequences() {
        if (sequences == null) {
            sequences = new SequenceRunner(subject);
        }
        return sequences;
    }

    private static PlaySettings settings(Decoder request) throws IOException {
        return (PlaySettings) Codec.of(PlaySettings.class).read(request);
    }

    private void load(Decoder request) throws IOException {
        SeedHook.seed = request.i64();
        files = Optional.of(request.text()).filter(folder -> !folder.isEmpty()).map(Path::of);
        classes.clear();
        classes.putAll(request.classes());
    }

    private void check(List<CheckRequest> requests) {
        CheckRunner.run(classes, subject, requests, TestHost.class.getClassLoader(), progress -> {
            try {
                Codec.of(CheckProgress.class).write(answer, progress);
                frames.send(answer);
                if (progress.slowCall().isEmpty()) {
                    frames.receive();
                }
            } catch (IOException graderGone) {
                Runtime.getRuntime().halt(0);
            } finally {
                answer.clear();
            }
        });
    }

    private void find(String className) throws InterruptedException {
        isolated(false, (loader, pipe) -> {
            pipe.close();
            List<TestMethod> tests;
            try {
                tests = FoundTests.in(Class.forName(className, false, loader));
            } catch (ClassNotFoundException | Error | RuntimeException broken) {
                String problem = "the class cannot be loaded: " + TestOutcome.text(broken);
                tests = List.of(new TestMethod("", className, className, "", "", false, problem));
            }
            Lists.write(answer, tests, Codec.of(TestMethod.class)::write);
        });
    }

    private void list(List<String> classNames) throws InterruptedException {
        isolated(false, (loader, pipe) -> {
            pipe.close();
            List<String> tests = classNames.stream()
                    .flatMap(name -> ReflectionSupport.tryToLoadClass(name, loader).toOptional().stream())
                    .flatMap(FoundTests::namesIn)
                    .toList();
            Lists.write(answer, tests, Encoder::text);
        });
    }

    private void run(boolean otherOrder, int failedRowsMax, String test, List<String> before)
            throws InterruptedException {
        List<UniqueId> earlier = before.stream().map(UniqueId::parse).toList();
        List<UniqueId> all =
                Stream.concat(earlier.stream(), Stream.of(UniqueId.parse(test))).toList();
        isolated(otherOrder, (loader, pipe) -> {
            TestOutcome outcome = new TestOutcome(earlier, failedRowsMax, loader, pipe::close);
            try {
                TestEngines.SHARED.execute(
                        all.get(0).getEngineId().orElseThrow(),
                        all.stream().map(Junit4Tests::select).toList(),
                        outcome);
            } catch (Error | RuntimeException pastTheEngine) {
                outcome.fail(pastTheEngine);
            }
            meter.stopped().ifPresent(outcome::stop);
            outcome.writeTo(answer);
        });
    }

    /** Runs code of the tests with its own classes, thread, clock and random numbers: no run may learn from another. */
    private void isolated(boolean otherOrder, BiConsumer<TestLoader, GraderPipe> work) throws InterruptedException {
        TestLoader loader = new TestLoader(classes, subject, Optional.empty());
        GraderPipe pipe = new GraderPipe(frames);
        StandIn.places = new MemberPlaces(pipe);

        RepeatableJdk.reset(SeedHook.seed);
        CheckFiles.reset(files, RepeatableJdk.source());
        Trap.take();
        meter = CallMeter.begin(CallLimits.times(subject.limitFactor()));
        Thread thread = new Thread(
                () -> {
                    new MemberJvm(otherOrder, () -> {}).enter();
                    work.accept(loader, pipe);
                },
                "main");
        // The engines look for classes, and for their own parts, by it.
        thread.setContextClassLoader(loader);
        Runnable restore = CheckRunner.saveJvmState();
        subject.resetLocale();
        DefaultZone.fix();
        thread.start();
        thread.join();
        restore.run();
    }
}
