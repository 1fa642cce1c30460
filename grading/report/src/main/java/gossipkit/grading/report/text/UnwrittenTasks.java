package gossipkit.grading.report.text;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.FailureGroup;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.GuaranteeReport;
import gossipkit.grading.core.result.ItemReport;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The tasks without points that have a TODO in the sources, or of which the checks saw no sign. A learner may leave a
 * TODO in written code, so a report only shortens their failures: it still names each broken rule.
 */
record UnwrittenTasks(List<ItemReport> tasks) {

    static UnwrittenTasks of(GradeReport report, Predicate<Item> hasTodo) {
        return new UnwrittenTasks(report.items().stream()
                .filter(task -> task.points().tenths() == 0
                        && (hasTodo.test(task.item())
                                || report.omittedTask()
                                        .filter(next ->
                                                next.number() <= task.item().number())
                                        .isPresent()))
                .toList());
    }

    /** The learner may be working on the first unwritten task. A crash or a classic mistake comes from written code. */
    boolean explain(FailureGroup group) {
        List<CheckReport> later = ItemReport.failures(tasks.stream().skip(1).toList());
        return group.rule().isPresent()
                && FailureGroup.checksOf(List.of(group)).stream()
                        .allMatch(check -> later.contains(check) && !check.showsClassicMistake());
    }

    /** Whether the guarantees need one of these tasks, and no crash or written later task breaks a run. */
    boolean explainGuarantees(GradeReport report) {
        return !report.unmetGuarantees().isEmpty()
                && report.diagnosis().leadingGuarantee().isEmpty()
                && report.diagnosis().guaranteeFailures().stream().allMatch(CheckReport::breaksGuarantee)
                && GuaranteeReport.of(report).stream()
                        .flatMap(guarantee -> guarantee.brokenFurtherRuns().stream())
                        .allMatch(run -> report.lab().laterTask(run.id()).isEmpty())
                && tasks.stream().anyMatch(task -> task.item().number() <= GuaranteesText.lastTaskNeeded(report.lab()));
    }

    /** The rules of the failures that these tasks explain: {@code rules P4, S1}. */
    Optional<String> brokenRules(List<FailureGroup> groups) {
        List<String> rules = groups.stream()
                .filter(this::explain)
                .map(group -> group.rule().orElseThrow().id())
                .toList();
        return Optional.of((rules.size() == 1 ? "rule " : "rules ") + String.join(", ", rules))
                .filter(text -> !rules.isEmpty());
    }

    /** Leaving a task out can be a classic mistake, which alarms a learner who has not got that far. */
    Optional<String> noteOnMistakes() {
        return tasks.stream()
                .filter(task -> task.failures().stream().anyMatch(CheckReport::showsClassicMistake))
                .findFirst()
                .map(task ->
                        "  Task " + task.item().task() + " still has a TODO: writing it may remove a classic mistake");
    }
}
