package gossipkit.grading.core.result;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.lab.Prerequisites;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses and orders the failures that a grade's report shows. It has no effect on the points or the pass. */
public record GradeDiagnosis(GradeReport report) {

    /** The failed checks in reading order, not only classic mistakes. Omits those not run or stopped at a TODO. */
    public List<CheckReport> mistakes() {
        return FailureGroup.checksOf(groups()).stream()
                .filter(check -> check.outcome() != Outcome.NOT_RUN)
                .toList();
    }

    /** Appends the failed guarantees. They come last, because a task's short runs show the cause better. */
    public List<CheckReport> withUnmetGuarantees(List<CheckReport> failures) {
        return Stream.concat(failures.stream(), guaranteeFailures().stream()).toList();
    }

    /**
     * The failures of the tasks, by cause. With enough points, what prevents the pass comes first. But a property of the
     * first page needs no later task, so the earliest that fails is the nearest to the bug.
     */
    public List<FailureGroup> groups() {
        if (!report.hasEnoughPoints() || report.lab().marking() == Marking.PAGE) {
            return FailureGroup.of(report.items());
        }
        Set<Object> causes = causesOfUnmetGuarantees();
        return FailureOrder.of(report.items(), check -> report.preventsPass(check) || causes.contains(check.cause()));
    }

    /** The failures of the next task, and of all tasks before the first one that fails its essential check. */
    public List<FailureGroup> currentGroups() {
        List<ItemReport> usableTasks = report.items().stream()
                .takeWhile(task -> task.failedEssential().isEmpty())
                .toList();
        Optional<ItemReport> next = nextTask();
        return groups().stream()
                .filter(group -> usableTasks.contains(group.item()) || next.equals(Optional.of(group.item())))
                .toList();
    }

    /** As {@link #currentGroups}, without hidden checks. If no task fails, these are the failures of the bonus. */
    public List<FailureGroup> visibleGroups() {
        GradeReport visible = report.with(withoutHidden(report.items()), withoutHidden(report.bonusItems()));
        List<FailureGroup> groups = visible.diagnosis().currentGroups();
        return groups.isEmpty() ? FailureGroup.of(visible.bonusItems()) : groups;
    }

    private static List<ItemReport> withoutHidden(List<ItemReport> tasks) {
        return tasks.stream().map(task -> task.only(check -> !check.hidden())).toList();
    }

    /**
     * The causes of the tasks' failures that can explain why guarantees prevent the pass. {@code lab.yaml} does not
     * list each rule that can break a guarantee. So if no listed rule fails, any failure in a task that the guarantees
     * need counts.
     */
    private Set<Object> causesOfUnmetGuarantees() {
        if (leadingGuarantee().isEmpty()) {
            return Set.of();
        }
        List<CheckReport> unmet = report.unmetGuarantees();
        List<CheckReport> failures = ItemReport.failures(report.items()).stream()
                .filter(this::canExplainGuarantee)
                .toList();
        if (failures.isEmpty() && unmet.stream().anyMatch(guarantee -> guarantee.outcome() == Outcome.FAILED)) {
            failures = ItemReport.failures(tasksThatGuaranteesNeed());
        }
        return failures.stream()
                .filter(check -> !check.isUnwritten())
                .map(CheckReport::cause)
                .collect(Collectors.toSet());
    }

    private List<ItemReport> tasksThatGuaranteesNeed() {
        List<String> ids = Prerequisites.of(report.lab()).ofGuarantees().stream()
                .map(Item::id)
                .toList();
        return report.items().stream()
                .filter(task -> ids.contains(task.item().id()))
                .map(task -> task.only(check -> !task.isAdvice(check)))
                .toList();
    }

    /** Whether guarantees prevent the pass, and that failure of a task can be the reason. */
    boolean canExplainGuarantee(CheckReport check) {
        return leadingGuarantee().isPresent()
                && report.unmetGuarantees().stream().anyMatch(guarantee -> canExplain(check, guarantee));
    }

    private boolean canExplain(CheckReport check, CheckReport guarantee) {
        return guarantee.breaksGuarantee()
                ? report.lab()
                        .guarantee(guarantee.id())
                        .filter(check::endangers)
                        .isPresent()
                : check.stopsLike(guarantee);
    }

    /**
     * The task to work on: that of the first failure, unless a TODO stops an earlier one. Empty if all are done, or if a
     * guarantee prevents the pass and no task's failure can explain that.
     */
    public Optional<ItemReport> nextTask() {
        List<FailureGroup> groups = groups();
        boolean preventsPass = FailureGroup.checksOf(groups).stream().anyMatch(report::preventsPass);
        if (report.hasEnoughPoints() && preventsPass
                || !causesOfUnmetGuarantees().isEmpty()) {
            return report.lab().marking() == Marking.PAGE
                    ? nextTaskAmong(report.items(), groups)
                    : Optional.of(groups.get(0).item());
        }
        if (leadingGuarantee().filter(guarantee -> !guarantee.isUnwritten()).isPresent()) {
            return Optional.empty();
        }
        return nextTaskAmong(report.items(), groups)
                .or(() -> nextTaskAmong(report.bonusItems(), FailureGroup.of(report.bonusItems())));
    }

    private static Optional<ItemReport> nextTaskAmong(List<ItemReport> tasks, List<FailureGroup> groups) {
        return tasks.stream()
                .filter(task -> groups.isEmpty()
                        ? !task.isFull()
                        : task.equals(groups.get(0).item())
                                || task.failedEssential()
                                        .filter(CheckReport::isUnwritten)
                                        .isPresent())
                .findFirst();
    }

    /** The failure to show in full, with those of the same cause. It belongs to the {@linkplain #nextTask next task}. */
    public Optional<FailureGroup> firstFailure() {
        return nextTask()
                .filter(task -> report.verdict() == Verdict.GRADED)
                .flatMap(task -> Stream.concat(groups().stream(), FailureGroup.of(report.bonusItems()).stream())
                        .filter(group -> group.item().equals(task))
                        .findFirst());
    }

    /** The lines that may cause the first failure of a visible check. */
    public Suspects suspects() {
        return report.allItems().stream()
                .flatMap(task -> task.failures().stream().filter(check -> !task.isAdvice(check)))
                .map(CheckReport::suspects)
                .filter(found -> !found.lines().isEmpty())
                .findFirst()
                .orElse(Suspects.NONE);
    }

    /** The subject's output in all runs; empty if the first failure already shows the output of its own run. */
    public String printedElsewhere() {
        return firstFailure().filter(group -> group.first().showsPrinted()).isPresent() ? "" : report.printed();
    }

    /** The unmet guarantees to report: all broken ones, but only one whose run was stopped, as one bug stops many. */
    public List<CheckReport> guaranteeFailures() {
        return Stream.concat(
                        report.unmetGuarantees().stream().filter(CheckReport::breaksGuarantee),
                        report.unmetGuarantees().stream()
                                .filter(check -> !check.breaksGuarantee() && !check.isUnwritten())
                                .limit(1))
                .toList();
    }

    /**
     * The tasks that the {@linkplain #leadingGuarantee leading guarantee} needs, if no task's failure explains it. A
     * course that marks by all rules gets them only with a full score, since its lost points are a better lead.
     */
    public List<Item> tasksOfLeadingGuarantee() {
        boolean hasNoLead = nextTask().filter(task -> !task.item().bonus()).isEmpty()
                && (report.lab().marking().isShort() || report.hasFullScore());
        return leadingGuarantee()
                .filter(any -> hasNoLead && report.isOfWholeLab())
                .map(guarantee -> Prerequisites.of(report.lab()).ofGuarantee(guarantee.id()))
                .orElse(List.of());
    }

    /** The guarantee that prevents the pass, if the points suffice and there is no classic mistake. */
    public Optional<CheckReport> leadingGuarantee() {
        return report.unmetGuarantees().stream()
                .findFirst()
                .filter(first ->
                        report.hasEnoughPoints() && report.classicMistakes().isEmpty());
    }
}
