package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.imported.SequenceProcess;
import gossipkit.grading.remote.sequence.PlaySettings;
import gossipkit.grading.remote.sequence.Playback;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.SequenceComparison;
import gossipkit.grading.remote.sequence.SequenceComparison.Result;
import gossipkit.grading.remote.sequence.Statement;
import gossipkit.grading.remote.sequence.Term;
import gossipkit.tests.Minimiser;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the inputs on which a mutant or submission differs from the reference, and shrinks one to a minimal test. */
final class DifferenceSearch {

    private static final int STOPS_MAX = 3;
    private static final int CANDIDATES_MAX = 300;
    private static final int MINIMISATIONS_MAX = 4;
    private static final int TRIES_MAX = 600;

    /** A slow try counts as several: one more for each time that the reference takes this many steps. */
    private static final int STEPS_OF_TRY = 5_000;

    /** Most tries are limited to this multiple of the reference's steps, since an endless loop uses all it gets. */
    private static final int SHORT_LIMIT_FACTOR = 20;

    private static final long SHORT_LIMIT_MIN = 5_000;

    private static final SequenceComparison CUT_SHORT = new SequenceComparison(
            Result.UNKNOWN, 0, "was stopped here too, under a lower limit than in earlier tests");

    private final SequenceProcess process;
    private final ReferenceOracle oracle;
    private final ArgumentDomains domains;
    private long tries;
    private long stoppedSteps;
    private FuzzedInput smallest;

    DifferenceSearch(SequenceProcess process, ReferenceOracle oracle, ArgumentDomains domains) {
        this.process = process;
        this.oracle = oracle;
        this.domains = domains;
    }

    /** Compares the inputs in order. Returns fewer results if the implementation keeps hitting limits. */
    List<SequenceComparison> scan(List<FuzzedInput> inputs) {
        List<Sequence> sequences = inputs.stream().map(FuzzedInput::sequence).toList();
        List<SequenceComparison> all = new ArrayList<>();
        int stops = 0;
        while (all.size() < inputs.size() && stops < STOPS_MAX && !process.hasGivenUp()) {
            PlaySettings settings = oracle.settings(false).limitedTo(stops == 0 ? Long.MAX_VALUE : oracle.stepsMax());
            for (SequenceComparison one : process.compareSome(sequences.subList(all.size(), inputs.size()), settings)) {
                all.add(one);
                stops += one.result() == Result.STOPPED ? 1 : 0;
                stops += one.result() == Result.LOST ? STOPS_MAX : 0;
            }
        }
        return all;
    }

    /**
     * The answers to the tests, each run in isolation. There are fewer if the implementation's process is lost.
     *
     * @param stopsMax after so many stops, the other tests get the short limit, at which a stop proves nothing
     */
    List<SequenceComparison> answers(List<FuzzedInput> tests, int stopsMax) {
        List<SequenceComparison> all = new ArrayList<>();
        for (FuzzedInput test : tests) {
            boolean quick = all.stream().filter(DifferenceSearch::isStop).count() >= stopsMax;
            PlaySettings settings = oracle.settings(true)
                    .limitedTo(quick ? shortLimit(oracle.stepsOf(test.sequence())) : Long.MAX_VALUE);
            process.compareSome(List.of(test.sequence()), settings)
                    .forEach(one -> all.add(quick && isStop(one) ? CUT_SHORT : one));
        }
        return all;
    }

    private static boolean isStop(SequenceComparison answer) {
        return answer.result() == Result.STOPPED || answer.result() == Result.LOST;
    }

    private static long shortLimit(long stepsOfReference) {
        return Math.max(SHORT_LIMIT_MIN, SHORT_LIMIT_FACTOR * stepsOfReference);
    }

    /** Whether the tries that hit a step limit have used up their budget for the current witness. */
    private boolean hasLoopedEnough() {
        return stoppedSteps >= STOPS_MAX * oracle.settings(false).steps();
    }

    /** Cuts the input off after the call that was answered differently. */
    FuzzedInput upTo(FuzzedInput input, SequenceComparison difference) {
        return FuzzedInput.of(input.sequence().first(difference.statement() + 1), domains, input.probes());
    }

    /**
     * Minimises the inputs, best first, and returns the first result that shows the difference reliably.
     *
     * @param fair what a test must satisfy besides showing the difference
     */
    Optional<FuzzedInput> witness(List<FuzzedInput> differing, Predicate<Sequence> fair) {
        int minimisations = 0;
        stoppedSteps = 0;
        for (FuzzedInput start : differing.stream()
                .sorted(FuzzedInput.BEST_FIRST)
                .limit(CANDIDATES_MAX)
                .toList()) {
            tries = 0;
            if (!hasLoopedEnough() && differs(start.sequence(), start, fair, true, true)) {
                // Resetting static fields and allowing the full step limit for each try is slow, and rarely needed.
                Optional<FuzzedInput> test = minimal(start, fair, false).or(() -> minimal(start, fair, true));
                if (test.isPresent() || ++minimisations == MINIMISATIONS_MAX) {
                    return test;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<FuzzedInput> minimal(FuzzedInput start, Predicate<Sequence> fair, boolean alone) {
        FuzzedInput whole = smallest;
        Minimiser.minimise(
                start.sequence().statements().stream()
                        .map(one -> new ShrinkableStatement(one.id(), one.call()))
                        .toList(),
                steps -> differs(sequenceOf(steps), smallest, fair, alone, !alone),
                () -> tries >= TRIES_MAX || hasLoopedEnough());
        FuzzedInput found = smallest;
        // Only the whole limit tells slow code from endless code.
        boolean reliable = oracle.confirms(found.sequence()) && differs(found.sequence(), found, fair, true, false);
        smallest = whole;
        tries = 0;
        return Optional.of(found).filter(any -> reliable);
    }

    private static Sequence sequenceOf(List<ShrinkableStatement> steps) {
        return new Sequence(steps.stream()
                        .map(step -> new Statement(step.id(), step.call(), Term.ANY))
                        .toList())
                .normalised();
    }

    /** Whether the last call shows a difference. The calls may have no {@link InputNovelty} that {@code before} lacks. */
    private boolean differs(
            Sequence calls, FuzzedInput before, Predicate<Sequence> fair, boolean alone, boolean quick) {
        if (calls.length() == 0 || !before.novelty().containsAll(domains.noveltyOf(calls))) {
            return false;
        }
        Playback answer = oracle.answer(List.of(calls)).stream().findFirst().orElse(Playback.LOST);
        tries += 1 + answer.steps() / STEPS_OF_TRY;
        Sequence test = answer.sequence().assertingLast();
        if (test.length() < calls.length() || exceptions(test) > exceptions(before.sequence())) {
            return false;
        }
        PlaySettings settings = oracle.settings(alone).limitedTo(quick ? shortLimit(answer.steps()) : Long.MAX_VALUE);
        for (SequenceComparison one : process.compareSome(List.of(test), settings)) {
            tries += one.result() == Result.LOST ? TRIES_MAX : 0;
            stoppedSteps += isStop(one) ? settings.steps() : 0;
            if (one.differs() && fair.test(test)) {
                smallest = FuzzedInput.of(test, domains, new BitSet());
                return true;
            }
        }
        return false;
    }

    private static long exceptions(Sequence sequence) {
        return sequence.statements().stream().filter(Statement::throwsException).count();
    }
}
