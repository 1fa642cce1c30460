package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.imported.SequenceProcess;
import gossipkit.grading.remote.sequence.Comparison;
import gossipkit.grading.remote.sequence.Comparison.Result;
import gossipkit.grading.remote.sequence.Playback;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.Statement;
import gossipkit.grading.remote.sequence.Term;
import gossipkit.tests.Minimiser;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the inputs on which one mutant or submission differs from the reference, and makes a minimal test of one. */
final class DifferenceSearch {

    private static final int STOPS_MAX = 3;
    private static final int CANDIDATES_MAX = 300;
    private static final int MINIMISATIONS_MAX = 4;
    private static final int TRIES_MAX = 600;

    /** A try counts once more for each so many steps of the reference. */
    private static final int STEPS_OF_TRY = 5_000;

    /** A try that runs into the limit of steps costs as much time as this many others. */
    private static final int TRIES_OF_STOP = 30;

    private final SequenceProcess process;
    private final Oracle oracle;
    private final Domains domains;
    private long tries;
    private Input smallest;

    DifferenceSearch(SequenceProcess process, Oracle oracle, Domains domains) {
        this.process = process;
        this.oracle = oracle;
        this.domains = domains;
    }

    /** The comparisons for the first of those inputs: for all, unless the implementation keeps hitting limits. */
    List<Comparison> scan(List<Input> inputs) {
        return compare(inputs, false, STOPS_MAX);
    }

    /** The answers to those tests, each played alone; fewer if the implementation has cost its process. */
    List<Comparison> answers(List<Input> tests) {
        return compare(tests, true, Integer.MAX_VALUE);
    }

    private List<Comparison> compare(List<Input> inputs, boolean alone, int stopsMax) {
        List<Sequence> sequences = inputs.stream().map(Input::sequence).toList();
        List<Comparison> all = new ArrayList<>();
        int stops = 0;
        while (all.size() < inputs.size() && stops < stopsMax && !process.hasGivenUp()) {
            for (Comparison one :
                    process.compareSome(sequences.subList(all.size(), inputs.size()), oracle.settings(alone))) {
                all.add(one);
                stops += one.result() == Result.STOPPED ? 1 : 0;
                stops += one.result() == Result.LOST ? STOPS_MAX : 0;
            }
        }
        return all;
    }

    /** An input up to the call that was answered differently. */
    Input upTo(Input input, Comparison difference) {
        return Input.of(input.sequence().first(difference.statement() + 1), domains, input.probes());
    }

    /**
     * A minimal test from the best of those inputs that gives a reliable one.
     *
     * @param fair what a test must satisfy besides showing the difference
     */
    Optional<Input> witness(List<Input> differing, Predicate<Sequence> fair) {
        int minimisations = 0;
        for (Input start : differing.stream()
                .sorted(Input.BEST_FIRST)
                .limit(CANDIDATES_MAX)
                .toList()) {
            tries = 0;
            if (differs(start.sequence(), start, fair, true)) {
                // New static fields for each try are slow, and rarely needed.
                Optional<Input> test = minimal(start, fair, false).or(() -> minimal(start, fair, true));
                if (test.isPresent() || ++minimisations == MINIMISATIONS_MAX) {
                    return test;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Input> minimal(Input start, Predicate<Sequence> fair, boolean alone) {
        Input whole = smallest;
        Minimiser.minimise(
                start.sequence().statements().stream()
                        .map(one -> new ShrinkableStatement(one.id(), one.call()))
                        .toList(),
                steps -> differs(sequenceOf(steps), smallest, fair, alone),
                () -> tries >= TRIES_MAX);
        Input found = smallest;
        boolean reliable =
                oracle.confirms(found.sequence()) && (found == whole || differs(found.sequence(), found, fair, true));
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

    /** Tries a sequence as a test of its last call. It must not be further from the lab's tests than the one before it. */
    private boolean differs(Sequence calls, Input before, Predicate<Sequence> fair, boolean alone) {
        if (calls.length() == 0 || !before.novelty().containsAll(domains.noveltyOf(calls))) {
            return false;
        }
        Playback answer = oracle.answer(List.of(calls)).stream().findFirst().orElse(Playback.LOST);
        tries += 1 + answer.steps() / STEPS_OF_TRY;
        Sequence test = answer.sequence().assertingLast();
        if (test.length() < calls.length() || exceptions(test) > exceptions(before.sequence())) {
            return false;
        }
        for (Comparison one : process.compareSome(List.of(test), oracle.settings(alone))) {
            tries += one.result() == Result.LOST ? TRIES_MAX : one.result() == Result.STOPPED ? TRIES_OF_STOP : 0;
            if (one.differs() && fair.test(test)) {
                smallest = Input.of(test, domains, new BitSet());
                return true;
            }
        }
        return false;
    }

    private static long exceptions(Sequence sequence) {
        return sequence.statements().stream().filter(Statement::throwsException).count();
    }
}
