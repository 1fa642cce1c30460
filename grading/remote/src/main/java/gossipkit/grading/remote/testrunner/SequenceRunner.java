package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.files.CheckFiles;
import gossipkit.grading.remote.host.Coverage;
import gossipkit.grading.remote.host.DefaultZone;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.ForbiddenCall;
import gossipkit.grading.remote.host.Printed;
import gossipkit.grading.remote.host.Steps;
import gossipkit.grading.remote.host.jdk.MemberJvm;
import gossipkit.grading.remote.sequence.MemberLookup;
import gossipkit.grading.remote.sequence.OutputLimit;
import gossipkit.grading.remote.sequence.PlaySettings;
import gossipkit.grading.remote.sequence.Playback;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.SequenceComparison;
import gossipkit.grading.remote.sequence.SequenceComparison.Result;
import gossipkit.grading.remote.sequence.SequencePlayer;
import gossipkit.grading.remote.sequence.Statement;
import gossipkit.grading.remote.sequence.Term;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/** Plays lists of call {@link Sequence}s on one implementation of an imported lab, under the limits of a test. */
final class SequenceRunner {

    /** The clock of each sequence in a list starts this much later, which changes every field of the date. */
    private static final Duration CLOCK_SHIFT = Duration.parse("P101DT7H11M13.017S");

    private static final int CLOCK_SHIFTS = 199;
    private static final Term OVERFLOW = Term.of(Term.Kind.THROWN, StackOverflowError.class.getName());

    private final LinkedClasses subject;
    private final OutputLimit outputLimit = new OutputLimit();
    private final Printed output = new Printed(0, outputLimit);
    private final boolean hasStaticState;
    private MemberLookup members;
    private CallMeter meter;
    private boolean readsInput;

    SequenceRunner(LinkedClasses subject) {
        this.subject = subject;
        this.hasStaticState = subject.classes().values().stream().anyMatch(SequenceRunner::hasStaticState);
        System.setErr(new PrintStream(OutputStream.nullOutputStream()));
        System.setIn(new InputStream() {
            @Override
            public int read() {
                readsInput = true;
                return -1;
            }
        });
        DefaultZone.fix();
    }

    private static boolean hasStaticState(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, ClassReader.SKIP_CODE);
        return type.fields.stream()
                .anyMatch(field -> (field.access & (Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC)) == Opcodes.ACC_STATIC
                        && field.value == null);
    }

    List<Playback> observe(List<Sequence> sequences, PlaySettings settings) {
        return IntStream.range(0, sequences.size())
                .mapToObj(index -> observe(sequences.get(index), newPlayer(settings, index), settings.steps()))
                .toList();
    }

    /** A call that uses files or input ends the sequence: under plain JUnit it would use the real ones. */
    private Playback observe(Sequence sequence, SequencePlayer player, long stepsMax) {
        List<Statement> answered = new ArrayList<>();
        long steps = 0;
        Coverage.beginCall();
        for (Statement statement : sequence.statements()) {
            Optional<Statement> answer = player.observe(statement);
            // How many steps fill the stack differs between runs, and must not steer the search for new tests.
            boolean endless =
                    meter.stopped().isPresent() || answer.map(Statement::result).equals(Optional.of(OVERFLOW));
            steps += endless ? stepsMax : Steps.renew();
            if (endless || answer.isEmpty() || readsInput || CheckFiles.isUsed()) {
                break;
            }
            answered.add(answer.get());
        }
        Coverage.endCall();
        Steps.end();
        return new Playback(new Sequence(answered), Coverage.take(), steps);
    }

    /** Returns early after a sequence that was stopped, since each such sequence uses up a whole limit. */
    List<SequenceComparison> compare(List<Sequence> sequences, PlaySettings settings) {
        List<SequenceComparison> comparisons = new ArrayList<>();
        for (Sequence sequence : sequences) {
            SequencePlayer player = newPlayer(settings, comparisons.size());
            SequenceComparison comparison = compare(sequence, player, settings.alone());
            Steps.end();
            comparisons.add(comparison);
            if (comparison.result() == Result.STOPPED) {
                // The call may have left a class half initialised. Null makes the next player load them anew.
                members = hasStaticState ? null : members;
                break;
            }
        }
        return comparisons;
    }

    private SequenceComparison compare(Sequence sequence, SequencePlayer player, boolean describe) {
        SequenceComparison last = null;
        for (Statement statement : sequence.statements()) {
            outputLimit.begin(statement);
            last = player.compare(statement, describe && statement == sequence.last());
            Throwable stop = meter.stopped().orElse(null);
            if (outputLimit.end()) {
                return new SequenceComparison(Result.STOPPED, statement.id(), "prints far more than the reference");
            } else if (stop instanceof EndlessCall || stop instanceof ForbiddenCall) {
                return new SequenceComparison(
                        Result.STOPPED,
                        statement.id(),
                        stop instanceof EndlessCall ? "exceeds the limit of steps" : "reaches forbidden code");
            } else if (last.result() != Result.SAME) {
                break;
            }
            Steps.renew();
        }
        return last;
    }

    /** Resets the simulated JVM. The sequence's list position sets the seed and date; an odd one reverses sets. */
    private SequencePlayer newPlayer(PlaySettings settings, int position) {
        boolean reversed = position % 2 == 1;
        subject.resetLocale();
        Thread.interrupted();
        RepeatableJdk.reset(position, CLOCK_SHIFT.multipliedBy(position % CLOCK_SHIFTS));
        CheckFiles.reset(Optional.empty(), RepeatableJdk.source());
        new MemberJvm(reversed, () -> {}).enterAllThreads();
        if (members == null || settings.alone() && hasStaticState) {
            members = new MemberLookup(new TestLoader(Map.of(), subject, Optional.empty()));
        }
        readsInput = false;
        meter = CallMeter.begin(new CallLimits(settings.steps(), Long.MAX_VALUE));
        return new SequencePlayer(members, reversed, settings, output, value -> new ValueText().of(value, true));
    }
}
