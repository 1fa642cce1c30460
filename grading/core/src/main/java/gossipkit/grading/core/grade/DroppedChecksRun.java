package gossipkit.grading.core.grade;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.RunKind;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.List;
import java.util.stream.Stream;

/** Runs the checks that a course has dropped from the score. They run last, so they cannot cost points or the pass. */
record DroppedChecksRun(CheckCatalogue catalogue, SuiteSettings settings) {

    /** The graded results, followed by the results of the dropped checks of the same tasks. */
    List<CheckResult> after(List<CheckResult> graded, LoadedSubject subject, long seed) {
        List<CheckResult> dropped =
                runDropped(graded.stream().map(result -> result.check().item()), subject, seed);
        return Stream.concat(graded.stream().map(result -> retried(result, subject, seed)), dropped.stream())
                .toList();
    }

    private List<CheckResult> runDropped(Stream<Item> tasks, LoadedSubject subject, long seed) {
        List<CheckInfo> checks = tasks.distinct()
                .filter(task -> !task.equals(Item.GUARANTEES))
                .flatMap(catalogue::dropped)
                .toList();
        if (checks.isEmpty()) {
            return List.of();
        }
        subject.instances().includeDroppedTests();
        return new Suite(catalogue, SuiteSettings.outcomesOnly())
                .run(subject, seed, checks, Progress.NONE)
                .checks();
    }

    /**
     * Runs a failed test again, now with the dropped tests, and returns the better result. The test may need state that
     * a dropped test of its class sets up.
     */
    private CheckResult retried(CheckResult first, LoadedSubject subject, long seed) {
        CheckInfo check = first.check();
        if (first.passed()
                || !RunKind.of(check.lab()).sharesState(check)
                || catalogue.dropped(check.item()).findAny().isEmpty()) {
            return first;
        }
        CheckResult again = new Suite(catalogue, settings)
                .run(subject, seed, List.of(check), Progress.NONE)
                .checks()
                .get(0);
        return again.passed() || again.outcome() == Outcome.FAILED && rowsOf(again) >= rowsOf(first) ? again : first;
    }

    /** How many rows of the failed test still earn points. */
    private static int rowsOf(CheckResult failed) {
        return failed.failure().map(Failure::rows).orElse(0);
    }
}
