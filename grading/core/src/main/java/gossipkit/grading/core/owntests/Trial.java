package gossipkit.grading.core.owntests;

import gossipkit.grading.core.owntests.Rounds.Round;
import gossipkit.grading.core.owntests.Runs.Run;
import gossipkit.grading.core.owntests.Runs.Sequence;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.sandbox.TestResult;
import gossipkit.grading.remote.host.Limits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** All runs of one test: it must pass on the correct implementations, and kills the mutants on which it always fails. */
final class Trial {

    /** A test that has been stopped on so many mutants is not run any more. */
    static final int STOPS_MAX = 3;

    private static final String NOT_REPRODUCIBLE = "not reproducible, it once passed and once failed:"
            + " does it depend on the order of a set, or on an earlier run?";

    private final Runs runs;
    private final TestBench bench;
    private final Rounds rounds;
    private final TestList.Test test;
    private final Contradictions contradictions;
    private final List<String> reached = new ArrayList<>();
    private final Map<String, Rejected> wrongRows = new LinkedHashMap<>();

    /** The mutants that it kills, each with the number of calls until it fails. */
    private final Map<Implementation, Integer> killed = new LinkedHashMap<>();

    private Sequence sequence;
    private int stops;

    Trial(Runs runs, TestBench bench, Rounds rounds, TestList.Test test, Contradictions contradictions) {
        this.runs = runs;
        this.bench = bench;
        this.rounds = rounds;
        this.test = test;
        this.contradictions = contradictions;
        this.sequence = new Sequence(test.method(), List.of());
    }

    /** @throws Rejected if the test is wrong, or has reached a trap */
    void findKills() throws Rejected {
        Implementation reference = bench.right().get(0);
        passOnAll(firstRun(reference), rounds.first());
        for (Round round : List.of(rounds.reordered(), rounds.last())) {
            passOnAll(runOnReference(reference, round), round);
        }
        Run expected = runOnReference(reference, rounds.main());
        passOnAll(expected, rounds.main());
        for (Implementation mutant : bench.wrong()) {
            if (!runs.isRepeated(expected, mutant, rounds.main())) {
                tryOn(mutant, expected.transcript());
            }
        }
        contradictions.addKills(test, expected.transcript(), killed.keySet());
    }

    /** In an editor, a test runs after the others of its class. It may rely on what they leave in a static field. */
    private Run firstRun(Implementation reference) throws Rejected {
        if (test.method().sequential()) {
            sequence = runs.afterEarlierTests(test, reference, rounds.first());
        }
        Run first = runOnReference(reference, rounds.first());
        if (test.method().sequential() || test.earlier().isEmpty() || outcome(first) != Outcome.FAILED) {
            return first;
        }
        Sequence longer = runs.afterEarlierTests(test, reference, rounds.first());
        TestResult after = runs.run(longer, reference, rounds.first()).result();
        if (after.wasStopped() || after.equals(first.result())) {
            return first;
        }
        sequence = longer;
        return runOnReference(reference, rounds.first());
    }

    private Run runOnReference(Implementation reference, Round round) throws Rejected {
        Run run = runs.run(sequence, reference, round);
        if (!run.result().failures().isEmpty()) {
            contradictions.addWrong(test, sequence);
        }
        return run;
    }

    private void passOnAll(Run onReference, Round round) throws Rejected {
        requirePassed(onReference.result(), bench.right().get(0));
        for (Implementation other : bench.right().subList(1, bench.right().size())) {
            if (!runs.isRepeated(onReference, other, round)) {
                requirePassed(runs.run(sequence, other, round).result(), other);
            }
        }
    }

    private void requirePassed(TestResult result, Implementation correct) throws Rejected {
        if (result.outcome() != Outcome.PASSED || result.failedRows().size() > Runs.FAILED_ROWS_MAX) {
            throw new Rejected(correct.name(), result.ignoring(Set.of()));
        }
        result.failedRows().forEach((id, row) -> wrongRows.putIfAbsent(id, new Rejected(correct.name(), row)));
    }

    /** A run that had to be stopped proves nothing: nobody reads in it what is wrong. */
    private void tryOn(Implementation mutant, Transcript expected) throws Rejected {
        Run run = runOnMutant(mutant, rounds.main());
        if (outcome(run) == Outcome.FAILED && failsAgain(mutant)) {
            killed.put(mutant, run.calls());
        } else if (expected.differsFrom(run.transcript())) {
            reached.add(mutant.name());
        }
    }

    /** Under another random stream a mutant may well do nothing wrong; under the same one it does the same. */
    private boolean failsAgain(Implementation mutant) throws Rejected {
        Outcome again = outcome(runOnMutant(mutant, rounds.reordered()));
        requireReproduced(again != Outcome.PASSED);
        return again == Outcome.FAILED && outcome(runOnMutant(mutant, rounds.last())) == Outcome.FAILED;
    }

    private Run runOnMutant(Implementation mutant, Round round) throws Rejected {
        Run run = run(mutant, round, Limits.CALLS_OF_TEST);
        if (run.result().wasStopped() && ++stops == STOPS_MAX) {
            String why = (sequence.earlier().isEmpty() ? "it" : "it, or a test that runs before it,")
                    + " had to be stopped " + STOPS_MAX + " times; a test must end, whatever class it tests";
            throw new Rejected("mutants", new TestResult(run.result().outcome(), why));
        }
        return run;
    }

    /**
     * Confirms kills. A mutant comes first, so a test that remembers its first run in this JVM expects wrong answers.
     *
     * @param tests how many the learner has
     * @param inNewJvms whether the test must also tell each mutant from the original in the first run of a JVM
     */
    void confirm(List<Implementation> mutants, int tests, boolean inNewJvms) throws Rejected {
        if (mutants.isEmpty()) {
            return;
        }
        int callsMax = mutants.stream().mapToInt(killed::get).max().orElseThrow();
        confirmOn(mutants.get(0), callsMax);
        for (Implementation next : Confirmation.of(mutants.size(), tests).secretOrder(mutants, bench.original())) {
            confirmOn(next, callsMax);
        }
        if (inNewJvms) {
            for (Implementation next :
                    Stream.concat(Stream.of(bench.original()), mutants.stream()).toList()) {
                runs.restart();
                confirmOn(next, callsMax);
            }
        }
    }

    /** A run on the original is cut off once it has got further than any run on a mutant: it has made its choice. */
    private void confirmOn(Implementation next, int callsMax) throws Rejected {
        Run run = run(next, rounds.main(), callsMax);
        boolean passed = run.cutOff() || outcome(run) == Outcome.PASSED;
        requireReproduced(next == bench.original() ? passed : outcome(run) == Outcome.FAILED);
    }

    private static void requireReproduced(boolean reproduced) throws Rejected {
        if (!reproduced) {
            throw new Rejected("mutants", new TestResult(Outcome.FAILED, NOT_REPRODUCIBLE));
        }
    }

    private Run run(Implementation on, Round round, int callsMax) throws Rejected {
        Run run = runs.run(sequence, on, round, callsMax, Math.min(wrongRows.size(), Runs.FAILED_ROWS_MAX));
        if (run.result().trapped()) {
            throw new Rejected(on.name(), run.result());
        }
        return run;
    }

    private Outcome outcome(Run run) {
        return run.result().ignoring(wrongRows.keySet()).outcome();
    }

    /** The mutants on which it fails then count only as reached. */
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

    Collection<Rejected> wrongRows() {
        return wrongRows.values();
    }
}
