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

    /** A <i>stop</i> is a call that reaches a limit or forbidden code. */
    private static final int STOPS_MAX = 3;

    private static final int CANDIDATES_MAX = 300;
    private static final int MINIMISATIONS_MAX = 4;
    private static final int TRIES_MAX = 600;

    /** A slow try at shrinking counts as one more try for each multiple of this many steps of the reference. */
    private static final int STEPS_PER_TRY = 5_000;

    /** Most tries are limited to this multiple of the reference's steps, since an endless loop uses all it gets. */
    private static final int SHORT_LIMIT_FACTOR = 20;

    private static final long SHORT_LIMIT_MIN = 5_000;
    private static final long FULL_LIMIT = Long.MAX_VALUE;

    private static final SequenceComparison CUT_SHORT = new SequenceComparison(
            Result.UNKNOWN, 0, "was stopped here too, under a lower limit than in earlier tests");

    private final SequenceProcess process;
    private final ReferenceOracle oracle;
    private final ArgumentDomains domains;
    private long tries;
    private long stoppedSteps;
    private FuzzedInput smallest; // the last input that differs() has accepted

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
            PlaySettings settings = oracle.settings(false).limitedTo(stops == 0 ? FULL_LIMIT : oracle.stepsMax());
            for (SequenceComparison one : process.compareSome(sequences.subList(all.size(), inputs.size()), settings)) {
                all.add(one);
                stops += one.result() == Result.STOPPED ? 1 : 0;
                stops += one.result() == Result.LOST ? STOPS_MAX : 0;
            }
        }
        return all;
    }

    /** Runs each test alone, until the process is lost. After {@code stopsMax} limit hits, uses the short limit. */
    List<SequenceComparison> answers(List<FuzzedInput> tests, int stopsMax) {
        List<SequenceComparison> all = new ArrayList<>();
        for (FuzzedInput test : tests) {
            // Hitting the short limit proves nothing, so such an answer counts as unknown.
            boolean useShortLimit =
                    all.stream().filter(DifferenceSearch::isStop).count() >= stopsMax;
            PlaySettings settings = oracle.settings(true)
                    .limitedTo(useShortLimit ? shortLimit(oracle.stepsOf(test.sequence())) : FULL_LIMIT);
            process.compareSome(List.of(test.sequence()), settings)
                    .forEach(one -> all.add(useShortLimit && isStop(one) ? CUT_SHORT : one));
        }
        return all;
    }

    private static boolean isStop(SequenceComparison answer) {
        return answer.result() == Result.STOPPED || answer.result() == Result.LOST;
    }

    private static long shortLimit(long stepsOfReference) {
        return Math.max(SHORT_LIMIT_MIN, SHORT_LIMIT_FACTOR * stepsOfReference);
    }

    /** Limits the steps that endless loops may waste while one input is being minimised. */
    private boolean isStoppedStepBudgetSpent() {
        return stoppedSteps >= STOPS_MAX * oracle.settings(false).steps();
    }

    /** Cuts the input off after the call that was answered differently. */
    FuzzedInput upTo(FuzzedInput input, SequenceComparison difference) {
        return FuzzedInput.of(input.sequence().first(difference.statement() + 1), domains, input.probes());
    }

    /** Minimises the inputs, best first. Returns the first that differs reliably, and that all variants pass. */
    Optional<FuzzedInput> witness(List<FuzzedInput> differing, Predicate<Sequence> variantsPass) {
        int minimisations = 0;
        stoppedSteps = 0;
        for (FuzzedInput start : differing.stream()
                .sorted(FuzzedInput.BEST_FIRST)
                .limit(CANDIDATES_MAX)
                .toList()) {
            tries = 0;
            // Confirms the difference with new static fields (alone) and the short limit. This sets "smallest".
            if (!isStoppedStepBudgetSpent() && differs(start.sequence(), start, variantsPass, true, true)) {
                // Resetting static fields and allowing the full step limit for each try is slow, and rarely needed.
                Optional<FuzzedInput> test =
                        minimal(start, variantsPass, false).or(() -> minimal(start, variantsPass, true));
                if (test.isPresent() || ++minimisations == MINIMISATIONS_MAX) {
                    return test;
                }
            }
        }
        return Optional.empty();
    }

    /** Shrinks the input; empty if the result is unreliable. With {@code alone}, each try gets new static fields. */
    private Optional<FuzzedInput> minimal(FuzzedInput start, Predicate<Sequence> variantsPass, boolean alone) {
        FuzzedInput original = smallest;
        Minimiser.minimise(
                start.sequence().statements().stream()
                        .map(one -> new ShrinkableStatement(one.id(), one.call()))
                        .toList(),
                calls -> differs(sequenceOf(calls), smallest, variantsPass, alone, !alone),
                () -> tries >= TRIES_MAX || isStoppedStepBudgetSpent());
        FuzzedInput found = smallest;
        // Only the whole limit tells slow code from endless code.
        boolean reliable =
                oracle.confirms(found.sequence()) && differs(found.sequence(), found, variantsPass, true, false);
        smallest = original;
        tries = 0;
        return Optional.of(found).filter(any -> reliable);
    }

    private static Sequence sequenceOf(List<ShrinkableStatement> calls) {
        return new Sequence(calls.stream()
                        .map(one -> new Statement(one.id(), one.call(), Term.ANY))
                        .toList())
                .normalised();
    }

    /** Whether the last call shows a difference. The calls may have no {@link InputNovelty} that {@code before} lacks. */
    private boolean differs(
            Sequence calls,
            FuzzedInput before,
            Predicate<Sequence> variantsPass,
            boolean alone,
            boolean useShortLimit) {
        if (calls.length() == 0 || !before.novelty().containsAll(domains.noveltyOf(calls))) {
            return false;
        }
        Playback answer = oracle.answer(List.of(calls)).stream().findFirst().orElse(Playback.LOST);
        tries += 1 + answer.steps() / STEPS_PER_TRY;
        Sequence test = answer.sequence().assertingLast();
        if (test.length() < calls.length() || exceptions(test) > exceptions(before.sequence())) {
            return false;
        }
        PlaySettings settings =
                oracle.settings(alone).limitedTo(useShortLimit ? shortLimit(answer.steps()) : FULL_LIMIT);
        for (SequenceComparison one : process.compareSome(List.of(test), settings)) {
            tries += one.result() == Result.LOST ? TRIES_MAX : 0;
            stoppedSteps += isStop(one) ? settings.steps() : 0;
            if (one.differs() && variantsPass.test(test)) {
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
