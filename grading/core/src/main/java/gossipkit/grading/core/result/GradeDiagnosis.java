package gossipkit.grading.core.result;

import gossipkit.grading.core.base.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The failures of a grade that a learner is shown, and their order. It has no effect on the points or the pass. */
public record GradeDiagnosis(GradeReport report) {

    /** The failures that have run and did not stop at a TODO, the one to read first at the beginning. */
    public List<CheckReport> mistakes() {
        return FailureGroup.checksOf(groups()).stream()
                .filter(check -> check.outcome() != Outcome.NOT_RUN)
                .toList();
    }

    /** Adds the failed guarantees behind the given failures, whose short runs are nearer to the cause. */
    public List<CheckReport> withUnmetGuarantees(List<CheckReport> failures) {
        return Stream.concat(failures.stream(), guaranteeFailures().stream()).toList();
    }

    /** The failures of the tasks, by cause. With enough points, what prevents the pass comes first. */
    public List<FailureGroup> groups() {
        return report.hasEnoughPoints()
                ? FailureOrder.of(report.items(), this::preventsPass)
                : FailureGroup.of(report.items());
    }

    /** The failures worth repeating now. Tasks build on each other, so they end where a task fails its essential check. */
    public List<FailureGroup> currentGroups() {
        List<ItemReport> working = report.items().stream()
                .takeWhile(task -> task.failedEssential().isEmpty())
                .toList();
        Optional<ItemReport> next = nextTask();
        return groups().stream()
                .filter(group -> working.contains(group.item()) || next.equals(Optional.of(group.item())))
                .toList();
    }

    /** Whether it shows a classic mistake. If no check does: whether it can explain an unmet guarantee. */
    private boolean preventsPass(CheckReport check) {
        return check.showsClassicMistake()
                || leadingGuarantee().isPresent()
                        && report.unmetGuarantees().stream().anyMatch(guarantee -> canExplain(check, guarantee));
    }

    private boolean canExplain(CheckReport check, CheckReport guarantee) {
        return guarantee.breaksGuarantee()
                ? report.lab()
                        .guarantee(guarantee.id())
                        .filter(check::endangers)
                        .isPresent()
                : check.cause().equals(guarantee.cause());
    }

    /**
     * The task to work on: that of the first failure, unless a TODO stops an earlier one. Empty if all are done, or if a
     * guarantee prevents the pass and no task's failure can explain that.
     */
    public Optional<ItemReport> nextTask() {
        List<FailureGroup> groups = groups();
        if (report.hasEnoughPoints() && FailureGroup.checksOf(groups).stream().anyMatch(this::preventsPass)) {
            return Optional.of(groups.get(0).item());
        }
        if (leadingGuarantee().filter(guarantee -> !guarantee.isUnwritten()).isPresent()) {
            return Optional.empty();
        }
        return nextAmong(report.items(), groups)
                .or(() -> nextAmong(report.bonusItems(), FailureGroup.of(report.bonusItems())));
    }

    private static Optional<ItemReport> nextAmong(List<ItemReport> tasks, List<FailureGroup> groups) {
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

    /** The lines that may cause the first failure of a public check. */
    public Suspects suspects() {
        return report.allFailures().stream()
                .map(CheckReport::suspects)
                .filter(found -> !found.lines().isEmpty())
                .findFirst()
                .orElse(Suspects.NONE);
    }

    /** What the subject printed in all runs; nothing if the first failure shows what it printed in its own. */
    public String printedElsewhere() {
        return firstFailure().filter(group -> group.first().showsPrinted()).isPresent() ? "" : report.printed();
    }

    /** The unmet guarantees to tell of: the broken ones, and one whose run was stopped, since one bug stops many. */
    public List<CheckReport> guaranteeFailures() {
        return Stream.concat(
                        report.unmetGuarantees().stream().filter(CheckReport::breaksGuarantee),
                        report.unmetGuarantees().stream()
                                .filter(check -> !check.breaksGuarantee() && !check.isUnwritten())
                                .limit(1))
                .toList();
    }

    /** The guarantee that prevents the pass, if neither the points nor a classic mistake do. */
    public Optional<CheckReport> leadingGuarantee() {
        return report.unmetGuarantees().stream()
                .findFirst()
                .filter(first ->
                        report.hasEnoughPoints() && report.classicMistakes().isEmpty());
    }
}
