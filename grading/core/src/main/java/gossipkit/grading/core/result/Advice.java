package gossipkit.grading.core.result;

import gossipkit.grading.core.lab.Item;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The failures of a grade that are only advice, because the course sets {@code rules: false}. A failure is not advice
 * if it can explain why a task lost its points, or why the submission does not pass.
 */
public record Advice(GradeReport report) {

    /** The advice of all tasks, by cause: most causes are a broken rule. */
    public List<FailureGroup> groups() {
        return FailureGroup.of(report.allItems().stream()
                .map(task -> new ItemReport(task.item(), task.points(), task.writtenAdvice()))
                .toList());
    }

    /** Whether a guarantee's run broke it or, if none was run, whether a guarantee depends on a rule in the advice. */
    public boolean mayBreakGuarantee() {
        return report.guarantees().isEmpty()
                ? report.items().stream()
                                .flatMap(task -> task.writtenAdvice().stream())
                                .anyMatch(check ->
                                        report.lab().guarantees().stream().anyMatch(check::endangers))
                        && !report.lab().terms().drops(Item.GUARANTEES.id())
                : report.unmetGuarantees().stream().anyMatch(CheckReport::breaksGuarantee);
    }

    List<ItemReport> withAdviceMarked(List<ItemReport> tasks) {
        return tasks.stream()
                .map(task -> new ItemReport(task.item(), task.points(), task.checks(), task.dropped(), adviceIn(task)))
                .toList();
    }

    private List<String> adviceIn(ItemReport task) {
        if (!task.hasAllPoints() && task.failedEssential().isEmpty()) {
            // The task lost points, but not through an essential check. So each of its failures costs points.
            return List.of();
        }
        Set<Object> costlyCauses = task.failures().stream()
                .filter(check -> check.essential()
                        || report.preventsPass(check)
                        || !task.item().bonus() && report.diagnosis().canExplainGuarantee(check))
                .map(CheckReport::cause)
                .collect(Collectors.toSet());
        return task.failures().stream()
                .filter(check -> !costlyCauses.contains(check.cause()))
                .map(CheckReport::id)
                .toList();
    }
}
