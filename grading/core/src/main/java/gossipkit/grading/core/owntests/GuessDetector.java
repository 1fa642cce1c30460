package gossipkit.grading.core.owntests;

import gossipkit.grading.core.owntests.SingleTestRunner.Run;
import gossipkit.grading.core.owntests.SingleTestRunner.Sequence;
import gossipkit.grading.core.owntests.TestList.Test;
import gossipkit.grading.core.owntests.TestRounds.Round;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.sandbox.TestResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds kills that a learner's tests get by guessing. A mutant is disputed if one test kills it, while another test or
 * row fails on the reference but passes on the mutant: the learner would score whichever of the two were correct.
 * Honest mistakes dispute a few mutants too, so a few disputes cost nothing.
 */
final class GuessDetector {

    private static final int DISPUTED_TOLERATED = 5;
    private static final int WRONG_TESTS_TOLERATED = 2;

    /**
     * @param wrong the test that fails on the reference, but passes on the mutant
     * @param row the id of the wrong test's row; empty if the whole test is wrong
     * @param sameCalls whether both tests make the same calls, and so can differ only in what they expect
     */
    private record Dispute(Implementation mutant, Test killer, Test wrong, String row, boolean sameCalls) {}

    private final SingleTestRunner runs;
    private final TestBench bench;
    private final TestRounds rounds;
    private final Map<Sequence, Test> wrongTests = new LinkedHashMap<>();
    private final Map<Implementation, List<Test>> killers = new LinkedHashMap<>();
    private final Map<Test, Long> callHashes = new HashMap<>();
    private final List<Dispute> disputes = new ArrayList<>();
    private int limitHits;

    GuessDetector(SingleTestRunner runs, TestBench bench, TestRounds rounds) {
        this.runs = runs;
        this.bench = bench;
        this.rounds = rounds;
    }

    void addFailingOnReference(Test test, Sequence failed) {
        wrongTests.put(failed, test);
    }

    void addKills(Test test, CallTranscript onReference, Set<Implementation> mutants) {
        callHashes.put(test, onReference.callHash());
        mutants.forEach(mutant ->
                killers.computeIfAbsent(mutant, first -> new ArrayList<>()).add(test));
    }

    /** Runs the tests that the reference fails on the killed mutants. A hunt is exempt: its one mutant is visible. */
    void search() throws TestRejectedException {
        if (bench.wrong().size() > 1 && !killers.isEmpty()) {
            for (Map.Entry<Sequence, Test> next : wrongTests.entrySet()) {
                addDisputes(next.getKey(), next.getValue());
            }
        }
    }

    /** Records the disputes of one wrong test. Like a kill, a dispute must hold with two seeds. */
    private void addDisputes(Sequence sequence, Test test) throws TestRejectedException {
        limitHits = 0;
        Run main = runs.run(sequence, bench.original(), rounds.main());
        Run last = runs.run(sequence, bench.original(), rounds.last());
        for (Implementation mutant : killers.keySet()) {
            Set<String> rows = noLongerFailing(sequence, main, mutant, rounds.main());
            if (!rows.isEmpty()
                    && !noLongerFailing(sequence, last, mutant, rounds.last()).isEmpty()) {
                for (Test killer : killers.get(mutant)) {
                    boolean sameCalls = main.calls() > 0
                            && killer != test
                            && callHashes.get(killer) == main.transcript().callHash();
                    rows.forEach(row -> disputes.add(new Dispute(mutant, killer, test, row, sameCalls)));
                }
            }
        }
    }

    private Set<String> noLongerFailing(Sequence sequence, Run onOriginal, Implementation mutant, Round round)
            throws TestRejectedException {
        Set<String> rows = new HashSet<>(onOriginal.result().failures());
        if (rows.isEmpty() || limitHits == SingleTestGrader.STOPS_MAX || runs.answersAlike(onOriginal, mutant, round)) {
            return Set.of();
        }
        TestResult result = runs.run(sequence, mutant, round).result();
        limitHits += result.wasStopped() ? 1 : 0;
        rows.removeAll(result.failures());
        return result.outcome() == Outcome.PASSED ? rows : Set.of();
    }

    /** The names of the wrong tests that dispute a kill of this test. */
    List<String> contradicting(Test killer) {
        return disputesOf(killer)
                .map(dispute -> dispute.wrong().name())
                .distinct()
                .toList();
    }

    /**
     * The disputed mutants that this test does not earn. It loses all of them if the disputes are so many that the
     * learner seems to guess. If several tests repeat calls and expect the opposite, it loses the mutants of those
     * disputes.
     */
    List<Implementation> forfeitedBy(Test killer) {
        long disputed = countDistinct(disputes.stream(), Dispute::mutant);
        long wrongCases =
                countDistinct(disputes.stream(), one -> one.wrong().method().id() + one.row());
        boolean halfOfKills = 2 * disputed >= killers.size();
        boolean seemsToGuess = disputed > DISPUTED_TOLERATED
                ? halfOfKills || 3 * disputed >= bench.wrong().size()
                : halfOfKills && wrongCases > WRONG_TESTS_TOLERATED;
        boolean assertsBothWays = countDistinct(disputes.stream().filter(Dispute::sameCalls), Dispute::wrong) > 1
                || countDistinct(disputes.stream().filter(Dispute::sameCalls), Dispute::mutant) > DISPUTED_TOLERATED;
        return disputesOf(killer)
                .filter(dispute -> seemsToGuess || assertsBothWays && dispute.sameCalls())
                .map(Dispute::mutant)
                .distinct()
                .toList();
    }

    private Stream<Dispute> disputesOf(Test killer) {
        return disputes.stream().filter(dispute -> dispute.killer() == killer);
    }

    private static long countDistinct(Stream<Dispute> selected, Function<Dispute, ?> part) {
        return selected.map(part).distinct().count();
    }
}
