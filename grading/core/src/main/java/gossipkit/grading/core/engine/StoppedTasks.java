package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import java.util.HashSet;
import java.util.Set;

/** The tasks whose essential check has hit a limit. They score 0, so the grader skips their other checks. */
final class StoppedTasks {

    private static final Failure NOT_NEEDED =
            Failure.of("the task scores 0, since its essential check has hit a limit");

    private final Set<Item> stopped = new HashSet<>();

    static CheckResult skipped(CheckInfo check) {
        return CheckResult.of(check, Outcome.NOT_RUN, NOT_NEEDED);
    }

    boolean contains(Item task) {
        return stopped.contains(task);
    }

    void noteIfStopped(CheckResult result) {
        CheckInfo check = result.check();
        if (check.essential()
                && !check.hidden()
                && !CheckJudge.isDropped(check)
                && !result.passed()
                && CheckReport.of(result).hitLimit()) {
            stopped.add(check.item());
        }
    }

    /** Whether the check must still run. A classic mistake's checks do even if waived: grades may be rescored. */
    boolean isNeeded(CheckInfo check) {
        return !stopped.contains(check.item())
                || check.essential()
                || check.isAboutAddedRule()
                || RunKind.of(check.lab()).sharesState(check)
                || check.lab().allClassicMistakes().stream()
                        .anyMatch(mistake -> mistake.checks().contains(check.id()));
    }
}
