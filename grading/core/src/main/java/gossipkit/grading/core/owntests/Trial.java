package gossipkit.grading.core.owntests;

import gossipkit.grading.core.owntests.Rounds.Round;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.sandbox.TestProcess;
import gossipkit.grading.core.sandbox.TestResult;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.testrunner.TestMethod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** All runs of one test: it must pass on the right implementations, and kills the mutants on which it always fails. */
final class Trial {

    /** A test that has been stopped on so many mutants is not run any more. */
    static final int STOPS_MAX = 3;

    private static final String NOT_REPRODUCIBLE =
            "not reproducible, it once passed and once failed: does it depend on the order of a set?";

    /** The test scores nothing, because of what came of it on that implementation. */
    static final class Rejected extends Exception {

        private static final long serialVersionUID = 1L;

        private final String on;
        private final transient TestResult result;

        Rejected(String on, TestResult result) {
            super(null, null, false, false);
            this.on = on;
            this.result = result;
        }

        String on() {
            return on;
        }

        TestResult result() {
            return result;
        }
    }

    /**
     * What the trials of one learner's tests share.
     *
     * @param linked present in an imported lab, where no call passes the grader, so that none can be replayed
     * @param tests how many there are
     * @param deadline the value of {@link #computed} after which no run begins
     */
    record Setting(
            TestProcess process,
            TestBench bench,
            Optional<LinkedBench> linked,
            Rounds rounds,
            int tests,
            Duration deadline) {

        /** The CPU time of the tests and of the implementations so far. */
        Duration computed() {
            return process.computed().plus(Session.ofThisThread());
        }
    }

    /** @param cutOff whether it was stopped at one of the limits of a {@link Session} */
    private record Run(TestResult result, Transcript transcript, int calls, boolean cutOff) {

        boolean came(Outcome outcome) {
            return result.outcome() == outcome;
        }
    }

    private final Setting setting;
    private final TestList.Test test;
    private final List<String> reached = new ArrayList<>();

    /** The mutants that it kills, each with the number of calls until it fails. */
    private final Map<Implementation, Integer> killed = new LinkedHashMap<>();

    private List<TestMethod> earlier;
    private int stops;

    Trial(Setting setting, TestList.Test test) {
        this.setting = setting;
        this.test = test;
        this.earlier = test.method().sequential() ? test.earlier() : List.of();
    }

    /**
     * @param earned the mutants that other tests have earned: a further kill gives no points, and is not confirmed
     * @throws Rejected if the test is wrong, or has reached a trap
     */
    OwnTest run(Set<String> earned) throws Rejected {
        Rounds rounds = setting.rounds();
        passOnRightOnes(rounds.first());
        passOnRightOnes(rounds.reordered());
        passOnRightOnes(rounds.last());
        Transcript transcript = passOnRightOnes(rounds.main());
        for (Implementation mutant : setting.bench().wrong()) {
            if (!isRepeated(transcript, mutant, rounds.main())) {
                tryOn(mutant, transcript);
            }
        }
        confirm(killed.keySet().stream()
                .filter(mutant -> !earned.contains(mutant.name()))
                .toList());
        List<String> kills = killed.keySet().stream().map(Implementation::name).toList();
        return new OwnTest(test.name(), Optional.empty(), kills, reached);
    }

    /** Returns the transcript of the run on the first of them. */
    private Transcript passOnRightOnes(Round round) throws Rejected {
        List<Implementation> right = setting.bench().right();
        Run first = run(right.get(0), round);
        if (first.came(Outcome.FAILED) && round == setting.rounds().first() && !earlier.equals(test.earlier())) {
            // In an editor it runs after the others of its class, and may rely on what they leave in a static field.
            earlier = test.earlier();
            return passOnRightOnes(round);
        }
        requirePassed(first, right.get(0));
        for (Implementation other : right.subList(1, right.size())) {
            if (!isRepeated(first.transcript(), other, round)) {
                requirePassed(run(other, round), other);
            }
        }
        return first.transcript();
    }

    private static void requirePassed(Run run, Implementation right) throws Rejected {
        if (!run.came(Outcome.PASSED)) {
            throw new Rejected(right.name(), run.result());
        }
    }

    private boolean isRepeated(Transcript transcript, Implementation other, Round round) throws Rejected {
        try (Session session = session(other, round, Limits.CALLS_OF_TEST)) {
            return setting.linked().isEmpty() && transcript.isRepeatedBy(session);
        }
    }

    /** A run that had to be stopped proves nothing: nobody reads in it what is wrong. */
    private void tryOn(Implementation mutant, Transcript transcript) throws Rejected {
        Run run = runOnMutant(mutant, setting.rounds().main());
        if (run.came(Outcome.FAILED) && failsAgain(mutant)) {
            killed.put(mutant, run.calls());
        } else if (transcript.differsFrom(run.transcript())) {
            reached.add(mutant.name());
        }
    }

    /** Under another random stream a mutant may well do nothing wrong; under the same one it does the same. */
    private boolean failsAgain(Implementation mutant) throws Rejected {
        Run again = runOnMutant(mutant, setting.rounds().reordered());
        if (again.came(Outcome.PASSED)) {
            throw notReproducible();
        }
        return again.came(Outcome.FAILED)
                && runOnMutant(mutant, setting.rounds().last()).came(Outcome.FAILED);
    }

    private Run runOnMutant(Implementation mutant, Round round) throws Rejected {
        Run run = run(mutant, round);
        if (run.result().wasStopped() && ++stops == STOPS_MAX) {
            String why = "it had to be stopped " + STOPS_MAX + " times; a test must end, whatever class it tests";
            throw new Rejected("mutants", new TestResult(run.result().outcome(), why));
        }
        return run;
    }

    /** A run on the original is cut off once it has got further than any run on a mutant: it has made its choice. */
    private void confirm(List<Implementation> mutants) throws Rejected {
        if (mutants.isEmpty()) {
            return;
        }
        Implementation original = setting.bench().original();
        int callsMax = mutants.stream().mapToInt(killed::get).max().orElseThrow();
        for (Implementation next :
                Confirmation.of(mutants.size(), setting.tests()).secretOrder(mutants, original)) {
            Run run = run(next, setting.rounds().main(), callsMax);
            boolean follows = next == original ? run.cutOff() || run.came(Outcome.PASSED) : run.came(Outcome.FAILED);
            if (!follows) {
                throw notReproducible();
            }
        }
    }

    private static Rejected notReproducible() {
        return new Rejected("mutants", new TestResult(Outcome.FAILED, NOT_REPRODUCIBLE));
    }

    private Run run(Implementation implementation, Round round) throws Rejected {
        return run(implementation, round, Limits.CALLS_OF_TEST);
    }

    private Run run(Implementation implementation, Round round, int callsMax) throws Rejected {
        setting.linked().ifPresent(bench -> bench.use(implementation));
        Transcript transcript = new Transcript();
        try (Session session = session(implementation, round, callsMax)) {
            TestResult result =
                    setting.process().run(test.method(), earlier, round.otherOrder(), transcript.recording(session));
            if (session.wasStopped()) {
                return new Run(new TestResult(Outcome.TIMED_OUT, Session.STOPPED), transcript, session.calls(), true);
            } else if (result.trapped()) {
                throw new Rejected(implementation.name(), result);
            }
            return new Run(result, transcript, session.calls(), false);
        }
    }

    private Session session(Implementation implementation, Round round, int callsMax) throws Rejected {
        if (setting.computed().compareTo(setting.deadline()) > 0) {
            String why = "all runs of all tests may take " + Limits.COMPUTING_OF_TESTS.toMinutes()
                    + " minutes of CPU time, and these are used up";
            throw new Rejected("the implementations", new TestResult(Outcome.TIMED_OUT, why));
        }
        return new Session(implementation, round.secret(), callsMax, setting::computed);
    }
}
