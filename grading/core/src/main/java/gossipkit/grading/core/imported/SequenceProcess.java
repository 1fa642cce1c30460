package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.core.sandbox.TestProcess;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.sequence.PlaySettings;
import gossipkit.grading.remote.sequence.Playback;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.SequenceComparison;
import gossipkit.grading.remote.sequence.SequenceComparison.Result;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckRequest;
import gossipkit.grading.remote.testrunner.TestName;
import gossipkit.grading.remote.testrunner.TestProtocol;
import gossipkit.grading.remote.wire.Codec;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Lists;
import gossipkit.grading.remote.wire.TooMuch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** A sandboxed process that records and plays sequences of calls to an imported lab's classes, to suggest tests. */
public final class SequenceProcess implements AutoCloseable {

    private static final int BATCH_SIZE = 100;
    private static final int LOST_PROCESSES_MAX = 4;
    private static final int ANSWER_CHARS_MAX = 500;

    private final TestProcess process;
    private final Path jars;
    private LinkedSubject subject;
    private Duration cpuTimeAtStart;
    private int lostProcesses; // those that crashed or hung

    SequenceProcess(TestProcess process, Path jars) {
        this.process = process;
        this.jars = jars;
        process.loadChecks(Map.of());
    }

    /** Plays all later sequences on this implementation, with a new budget. */
    public SequenceProcess use(CompiledSubject compiled) {
        subject = new LinkedSubject(compiled, Optional.empty());
        process.use(subject.classes());
        return withNewBudget();
    }

    /** Resets the CPU time and the count of lost processes. */
    public SequenceProcess withNewBudget() {
        cpuTimeAtStart = process.computed();
        lostProcesses = 0;
        return this;
    }

    public CallLimits limits() {
        return CallLimits.times(subject.classes().limitFactor());
    }

    /** Runs a check, and returns the calls of each case. A class's first check returns those of the whole class. */
    public List<Sequence> record(CheckInfo check, long seed) {
        setRecording(true);
        new TestClassRun(check, subject, new CheckSession(() -> process, jars, new Budget()), seed, limits()).traced(0);
        return setRecording(false);
    }

    /** Turns recording on or off, and returns the sequences that the process has recorded. */
    private List<Sequence> setRecording(boolean on) {
        return process.ask(
                TestProtocol.RECORD, request -> request.bool(on), answer -> Lists.read(answer, Sequence::read));
    }

    /** Runs tests of one class with JUnit, and returns those that pass. */
    public List<TestName> passing(Map<String, byte[]> classes, List<TestName> tests) {
        List<TestName> passed = new ArrayList<>();
        process.loadChecks(classes);
        process.check(
                tests.stream()
                        .map(test -> new CheckRequest(test, 1, 0, limits(), "", false))
                        .toList(),
                progress -> progress.answer()
                        .filter(answer -> answer.ending().kind() == CheckAnswer.Kind.PASSED)
                        .ifPresent(answer -> passed.add(tests.get(progress.index()))));
        return passed;
    }

    /** Plays sequences on trusted classes, and returns one playback for each until {@link #hasGivenUp}. */
    public List<Playback> observe(List<Sequence> sequences, PlaySettings settings) {
        List<Playback> all = new ArrayList<>();
        while (all.size() < sequences.size() && !hasGivenUp()) {
            all.addAll(playSome(
                    sequences.subList(all.size(), sequences.size()),
                    batch -> ask(TestProtocol.OBSERVE, batch, settings, Playback::read),
                    (sequence, gone) -> Playback.LOST));
        }
        return all;
    }

    /** Plays the first sequence or more, and compares each with its expected results. Empty if {@link #hasGivenUp}. */
    public List<SequenceComparison> compareSome(List<Sequence> sequences, PlaySettings settings) {
        return playSome(
                settings.alone() ? sequences.subList(0, 1) : sequences,
                batch -> compare(batch, settings),
                (sequence, gone) -> new SequenceComparison(
                        Result.LOST,
                        sequence.length() - 1,
                        gone.reason() == HostGone.Reason.TIMED_OUT
                                ? "exceeds the limit of CPU time"
                                : gone.getMessage()));
    }

    private List<SequenceComparison> compare(List<Sequence> batch, PlaySettings settings) {
        Iterator<Sequence> asked = batch.iterator();
        return ask(TestProtocol.COMPARE, batch, settings, from -> {
            SequenceComparison one =
                    (SequenceComparison) Codec.of(SequenceComparison.class).read(from);
            if (!asked.hasNext()
                    || one.statement() < 0
                    || one.statement() >= asked.next().length()) {
                throw new IOException("no such statement");
            }
            return new SequenceComparison(one.result(), one.statement(), Harmless.line(one.answer(), ANSWER_CHARS_MAX));
        });
    }

    /** If a batch crashes or hangs the process, its sequences are played one by one, up to the culprit. */
    private <T> List<T> playSome(
            List<Sequence> sequences, Function<List<Sequence>, List<T>> play, BiFunction<Sequence, HostGone, T> lost) {
        List<Sequence> batch = sequences.subList(0, Math.min(BATCH_SIZE, sequences.size()));
        try {
            return hasGivenUp() ? List.of() : play.apply(batch);
        } catch (TooMuch forOneFrame) {
            if (batch.size() == 1) {
                throw forOneFrame;
            }
            return playSome(batch.subList(0, batch.size() / 2), play, lost);
        } catch (HostGone gone) {
            if (batch.size() == 1) {
                lostProcesses++;
                return List.of(lost.apply(batch.get(0), gone));
            }
            List<T> answers = new ArrayList<>();
            int before = lostProcesses;
            for (int index = 0; index < batch.size() && lostProcesses == before; index++) {
                answers.addAll(playSome(List.of(batch.get(index)), play, lost));
            }
            return answers;
        }
    }

    private <T> List<T> ask(int kind, List<Sequence> batch, PlaySettings settings, Decoder.Reader<T> reader) {
        Consumer<Encoder> content = request -> {
            Lists.write(request, batch, Sequence::write);
            Codec.of(PlaySettings.class).write(request, settings);
        };
        return process.ask(kind, content, answer -> {
            List<T> all = Lists.read(answer, reader);
            if (all.isEmpty() || all.contains(null)) {
                throw new IOException("an answer is missing");
            }
            return all;
        });
    }

    /** Whether the implementation has used up its CPU time, or has crashed or hung too many processes. */
    public boolean hasGivenUp() {
        Duration limit = Limits.COMPUTING_OF_TASK.multipliedBy(subject.classes().limitFactor());
        return lostProcesses >= LOST_PROCESSES_MAX
                || process.computed().minus(cpuTimeAtStart).compareTo(limit) > 0;
    }

    @Override
    public void close() {
        process.close();
    }
}
