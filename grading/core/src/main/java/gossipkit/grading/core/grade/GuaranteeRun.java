package gossipkit.grading.core.grade;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteResult;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.List;

/** Runs the checks of the guarantees, after those of the tasks. */
final class GuaranteeRun {

    private final CheckCatalogue catalogue;
    private final Suite suite;

    GuaranteeRun(CheckCatalogue catalogue, Suite suite) {
        this.catalogue = catalogue;
        this.suite = suite;
    }

    /** The results of the tasks, followed by those of the guarantees, which have a budget of their own. */
    SuiteResult after(SuiteResult taskResults, LoadedSubject subject, long seed, Progress progress) {
        // A guarantee that needs a later task is checked only once the learner has begun that task.
        List<CheckInfo> checks = catalogue.guarantees().stream()
                .filter(check -> catalogue
                        .lab()
                        .laterTask(check.id())
                        .map(task -> isBegun(task, taskResults, subject))
                        .orElse(true))
                .toList();
        int all = taskResults.checks().size() + catalogue.guarantees().size();
        Progress overallProgress = (done, total) -> progress.ended(all - total + done, all);
        return SuiteResult.of(List.of(taskResults, suite.runMore(subject, seed, checks, overallProgress)));
    }

    /** Whether the task has no TODO or passes its essential checks: learners leave TODOs in working code. */
    private static boolean isBegun(Item task, SuiteResult taskResults, LoadedSubject subject) {
        boolean hasTodo =
                subject.origin().stream().anyMatch(origin -> origin.sources().hasTodo(task));
        return !hasTodo
                || taskResults.checks().stream()
                        .filter(result -> result.check().item().equals(task)
                                && result.check().essential())
                        .allMatch(CheckResult::passed);
    }
}
