package gossipkit.grading.core.owntests;

import gossipkit.grading.core.owntests.SingleTestRunner.Run;
import gossipkit.grading.core.owntests.SingleTestRunner.Sequence;
import gossipkit.grading.core.owntests.TestRounds.Round;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.sandbox.TestResult;
import gossipkit.grading.remote.host.Limits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Grades one test of a learner. It must pass on all correct implementations, and kills the mutants it always fails on.
 * Call {@link #findKills}, {@link #finish}, then {@link #confirm}. A mutant is "reached" if it answers one of the
 * test's calls differently from the reference, but is not killed.
 */
final class SingleTestGrader {

    /** After a test hits a limit on this many mutants, it waits until the other tests have had their time. */
    static final int STOPS_MAX = 3;

    private static final String NOT_REPRODUCIBLE = "not reproducible, it once passed and once failed:"
            + " does it depend on the order of a set, or on an earlier run?";

    private final SingleTestRunner runs;
    private final TestBench bench;
    private final TestRounds rounds;
    private final TestList.Test test;
    private final GuessDetector guesses;
    private final List<String> reached = new ArrayList<>();
    private final Map<String, TestRejectedException> wrongRows = new LinkedHashMap<>();

    /** The mutants that it kills, each with the number of calls until it fails. */
    private final Map<Implementation, Integer> killed = new LinkedHashMap<>();

    private final Deque<Implementation> untried = new ArrayDeque<>();
    private Sequence sequence;
    private Run referenceRun;
    private int limitHits;

    SingleTestGrader(
            SingleTestRunner runs, TestBench bench, TestRounds rounds, TestList.Test test, GuessDetector guesses) {
        this.runs = runs;
        this.bench = bench;
        this.rounds = rounds;
        this.test = test;
        this.guesses = guesses;
        this.sequence = new Sequence(test.method(), List.of());
    }

    /** @throws TestRejectedException if the test is wrong, or has reached forbidden or broken code */
    void findKills() throws TestRejectedException {
        Implementation reference = bench.right().get(0);
        requirePassOnAllCorrect(firstRun(reference), rounds.first());
        for (Round round : List.of(rounds.reordered(), rounds.last())) {
            requirePassOnAllCorrect(runOnReference(reference, round), round);
        }
        referenceRun = runOnReference(reference, rounds.main());
        requirePassOnAllCorrect(referenceRun, rounds.main());
        untried.addAll(bench.wrong());
        tryMutants(STOPS_MAX);
    }

    /** Tries the mutants that {@link #findKills} has postponed, until the CPU budget is used up. */
    void finish() {
        tryMutants(Integer.MAX_VALUE);
        guesses.addKills(test, referenceRun.transcript(), killed.keySet());
        // The transcripts of all tests might not fit into memory.
        referenceRun = null;
    }

    int untried() {
        return untried.size();
    }

    private void tryMutants(int limitHitsMax) {
        try {
            for (; !untried.isEmpty() && limitHits < limitHitsMax; untried.remove()) {
                if (!runs.answersAlike(referenceRun, untried.element(), rounds.main())) {
                    tryOn(untried.element());
                }
            }
        } catch (TestRejectedException outOfTime) {
            // The test keeps its kills, and the report counts the untried mutants.
        }
    }

    /**
     * Runs the test on the reference, and decides whether the earlier tests of its class must run before it. They do in
     * an IDE, so a test may rely on what they leave in a static field.
     */
    private Run firstRun(Implementation reference) throws TestRejectedException {
        if (test.method().sequential()) {
            sequence = runs.afterEarlierTests(test, reference, rounds.first());
        }
        Run first = runOnReference(reference, rounds.first());
        if (test.method().sequential() || test.earlier().isEmpty() || outcome(first) != Outcome.FAILED) {
            return first;
        }
        Sequence withEarlier = runs.afterEarlierTests(test, reference, rounds.first());
        TestResult after = runs.run(withEarlier, reference, rounds.first()).result();
        if (after.wasStopped() || after.equals(first.result())) {
            return first;
        }
        sequence = withEarlier;
        return runOnReference(reference, rounds.first());
    }

    private Run runOnReference(Implementation reference, Round round) throws TestRejectedException {
        Run run = runs.run(sequence, reference, round);
        if (!run.result().failures().isEmpty()) {
            guesses.addFailingOnReference(test, sequence);
        }
        return run;
    }

    private void requirePassOnAllCorrect(Run onReference, Round round) throws TestRejectedException {
        requirePassed(onReference.result(), bench.right().get(0));
        for (Implementation other : bench.right().subList(1, bench.right().size())) {
            if (!runs.answersAlike(onReference, other, round)) {
                requirePassed(runs.run(sequence, other, round).result(), other);
            }
        }
    }

    private void requirePassed(TestResult result, Implementation correct) throws TestRejectedException {
        if (result.outcome() != Outcome.PASSED || result.failedRows().size() > SingleTestRunner.FAILED_ROWS_MAX) {
            throw new TestRejectedException(correct.name(), result.ignoring(Set.of()));
        }
        result.failedRows()
                .forEach((id, row) -> wrongRows.putIfAbsent(id, new TestRejectedException(correct.name(), row)));
    }

    private void tryOn(Implementation mutant) throws TestRejectedException {
        Run run = run(mutant, rounds.main(), Limits.CALLS_OF_TEST);
        limitHits += run.result().wasStopped() ? 1 : 0;
        if (detects(run)
                && detects(run(mutant, rounds.reordered(), Limits.CALLS_OF_TEST))
                && detects(run(mutant, rounds.last(), Limits.CALLS_OF_TEST))) {
            killed.put(mutant, run.calls());
        } else if (referenceRun.transcript().differsFrom(run.transcript())) {
            reached.add(mutant.name());
        }
    }

    /**
     * Confirms kills, and drops those that do not repeat. After each dropped kill it starts again in a new JVM, so that
     * a test cannot learn from earlier runs.
     *
     * @param tests how many tests the learner has
     * @param inNewJvms whether the test must also tell each mutant from the original in the first run of a JVM
     * @throws TestRejectedException if the test fails on the original
     */
    void confirm(List<Implementation> mutants, int tests, boolean inNewJvms) throws TestRejectedException {
        // Each new start is another attempt to guess the order of runs, so the odds must allow for more attempts.
        List<Implementation> remaining = new ArrayList<>(mutants);
        for (int attempts = tests; !remaining.isEmpty(); attempts = tests * mutants.size()) {
            Optional<Implementation> failed = firstUnconfirmed(remaining, attempts, inNewJvms);
            if (failed.isEmpty()) {
                return;
            } else if (failed.get() == bench.original()) {
                throw new TestRejectedException(failed.get().name(), new TestResult(Outcome.FAILED, NOT_REPRODUCIBLE));
            }
            remaining.remove(failed.get());
            killed.remove(failed.get());
            runs.restart();
        }
    }

    /** Finds the first run with an unexpected result. A mutant runs first, to mislead a test that memorises answers. */
    private Optional<Implementation> firstUnconfirmed(List<Implementation> mutants, int attempts, boolean inNewJvms)
            throws TestRejectedException {
        int callsMax = mutants.stream().mapToInt(killed::get).max().orElseThrow();
        List<Implementation> order = new ArrayList<>(mutants.subList(0, 1));
        order.addAll(KillConfirmation.of(mutants.size(), attempts).secretOrder(mutants, bench.original()));
        int inOneJvm = order.size();
        if (inNewJvms) {
            order.add(bench.original());
            order.addAll(mutants);
        }
        for (int index = 0; index < order.size(); index++) {
            if (index >= inOneJvm) {
                runs.restart();
            }
            if (!isConfirmedOn(order.get(index), callsMax)) {
                return Optional.of(order.get(index));
            }
        }
        return Optional.empty();
    }

    /** A run on the original counts as passed once it has made more calls than the test needs to fail on any mutant. */
    private boolean isConfirmedOn(Implementation next, int callsMax) throws TestRejectedException {
        Run run = run(next, rounds.main(), callsMax);
        return next == bench.original() ? run.cutOff() || outcome(run) == Outcome.PASSED : detects(run);
    }

    private Run run(Implementation on, Round round, int callsMax) throws TestRejectedException {
        return runs.run(sequence, on, round, callsMax, Math.min(wrongRows.size(), SingleTestRunner.FAILED_ROWS_MAX));
    }

    private boolean detects(Run run) {
        return run.result().ignoring(wrongRows.keySet()).detects();
    }

    private Outcome outcome(Run run) {
        return run.result().ignoring(wrongRows.keySet()).outcome();
    }

    /** Withdraws all kills. Their mutants then count only as reached. */
    void forfeitKills() {
        killed.keySet().forEach(mutant -> reached.add(mutant.name()));
        killed.clear();
    }

    Set<Implementation> killed() {
        return killed.keySet();
    }

    List<String> reached() {
        return reached;
    }

    Collection<TestRejectedException> wrongRows() {
        return wrongRows.values();
    }
}
