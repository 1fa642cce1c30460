package gossipkit.grading.core.analysis;

import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteResult;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.lifecycle.TryExecutionResult;

/**
 * The tries that a correct class has passed with one seed. Replaying their calls on a mutant costs a fraction of the
 * checks with their models. A tape only spares a try: each failure comes from the real check. This is for trusted
 * mutants in this process, and never for a submission.
 */
public final class Tapes {

    /** A smaller heap has no room for the tapes of swim beside a grade. */
    private static final long HEAP_BYTES_MIN = 500L << 20;

    private final long seed;
    private final Map<Key, Tape> tapes = new HashMap<>();

    private record Key(String check, List<Object> sample) {}

    /** Without a recording, it spares no try. */
    public Tapes(long seed) {
        this.seed = seed;
    }

    public long seed() {
        return seed;
    }

    /** Whether that lab is not a course's own, and its tapes have room. */
    public static boolean suit(Lab lab) {
        return !ActiveCourse.owns(lab.id()) && Runtime.getRuntime().maxMemory() >= HEAP_BYTES_MIN;
    }

    /** Runs those checks, and keeps the calls of each try that passes. */
    public SuiteResult record(Suite suite, LoadedSubject original, List<CheckInfo> checks) {
        return suite.intercepted(new TapeRecorder(this), () -> suite.run(original, seed, checks, Progress.NONE));
    }

    void put(CheckInfo check, List<Object> sample, Tape tape) {
        tapes.putIfAbsent(new Key(check.id(), sample), tape);
    }

    /** Grades all tasks of a mutant, with the same result as without tapes. */
    public GradeReport grade(LoadedSubject mutant, Grader grader) {
        Playback playback = playbackOn(mutant);
        GradeReport replayed = grader.gradeTasks(
                mutant,
                seed,
                (check, sample, real) ->
                        playback.passes(check, sample) ? TryExecutionResult.satisfied() : real.execute(sample));
        // The run with another order of sets takes its calls from the real checks.
        return usedOrder(mutant.instances())
                        || mutant.bonus().usable().filter(Tapes::usedOrder).isPresent()
                ? grader.gradeTasks(mutant, seed)
                : replayed;
    }

    private static boolean usedOrder(Instances instances) {
        return instances.observations().usedOrder();
    }

    public Playback playbackOn(LoadedSubject mutant) {
        return new Playback(mutant);
    }

    /** Replays tapes on one mutant. A run that several checks share is replayed once. */
    public final class Playback {

        private final LoadedSubject mutant;
        private final Map<Tape, Boolean> fitting = new HashMap<>();
        private long calls;

        private Playback(LoadedSubject mutant) {
            this.mutant = mutant;
        }

        /** Whether the mutant is known to pass that try. It may hang, so call this under a kill switch. */
        public boolean passes(CheckInfo check, List<Object> sample) {
            Tape tape = tapes.get(new Key(check.id(), sample));
            // What a limit costs depends on the steps of each method, which only the real checks count.
            return tape != null && mutant.budget().shareUsed() < 1 && fits(tape);
        }

        /** How many calls of methods the tapes have spared since this was last asked. */
        long takeCalls() {
            long taken = calls;
            calls = 0;
            return taken;
        }

        private boolean fits(Tape tape) {
            if (fitting.containsKey(tape)) {
                return fitting.get(tape);
            }
            boolean fits = tape.premises().stream().allMatch(this::fits) && tape.fits(mutant);
            calls += fits ? tape.methodCalls() : 0;
            if (tape.isShared()) {
                fitting.put(tape, fits);
            }
            return fits;
        }
    }
}
