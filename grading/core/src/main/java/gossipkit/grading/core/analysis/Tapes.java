package gossipkit.grading.core.analysis;

import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteResult;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The recorded calls of the tries (single executions of checks) that a correct class has passed with one seed.
 * Replaying them on a mutant is much cheaper than running the checks. If the mutant gives the same answers, the try is
 * skipped. Otherwise the real check runs, so a tape never causes a failure. Use this only for trusted mutants in this
 * process, never for a submission.
 */
public final class Tapes {

    /** A smaller heap cannot hold the tapes of the lab swim while a grade runs. */
    private static final long HEAP_BYTES_MIN = 500L << 20;

    private final long seed;
    private final Map<Key, Tape> tapes = new HashMap<>();

    private record Key(String check, List<Object> sample) {}

    public Tapes(long seed) {
        this.seed = seed;
    }

    /** Tapes are used only for built-in labs, and only if the heap is large enough. */
    public static boolean areUsableFor(Lab lab) {
        return !ActiveCourse.owns(lab.id()) && Runtime.getRuntime().maxMemory() >= HEAP_BYTES_MIN;
    }

    /** Runs the checks on the original, and records the calls of each try that passes. */
    public SuiteResult record(Suite suite, LoadedSubject original, List<CheckInfo> checks) {
        return suite.intercepted(new TapeRecorder(this), () -> suite.run(original, seed, checks, Progress.NONE));
    }

    void put(CheckInfo check, List<Object> sample, Tape tape) {
        tapes.putIfAbsent(new Key(check.id(), sample), tape);
    }

    public Playback playbackOn(LoadedSubject mutant) {
        return new Playback(mutant);
    }

    /** Replays tapes on one mutant. A run that several checks share is replayed once. */
    public final class Playback {

        private final LoadedSubject mutant;
        private final Map<Tape, Boolean> fitsBySharedTape = new HashMap<>();
        private long calls;

        private Playback(LoadedSubject mutant) {
            this.mutant = mutant;
        }

        /** Whether the mutant is known to pass that try. It may hang, so call this under a kill switch. */
        public boolean passes(CheckInfo check, List<Object> sample) {
            Tape tape = tapes.get(new Key(check.id(), sample));
            // A mutant that may have hit a limit gets the real checks: its result then depends on the steps of each
            // method, which a replay does not count.
            return tape != null && mutant.budget().shareUsed() < 1 && fits(tape);
        }

        /** The number of method calls in skipped tries. Reading it resets the count. */
        long takeCalls() {
            long taken = calls;
            calls = 0;
            return taken;
        }

        private boolean fits(Tape tape) {
            if (fitsBySharedTape.containsKey(tape)) {
                return fitsBySharedTape.get(tape);
            }
            boolean fits = tape.prerequisites().stream().allMatch(this::fits) && tape.fits(mutant);
            calls += fits ? tape.methodCalls() : 0;
            if (tape.isShared()) {
                fitsBySharedTape.put(tape, fits);
            }
            return fits;
        }
    }
}
