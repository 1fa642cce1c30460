package gossipkit.grading.core.result;

import gossipkit.grading.core.base.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The failures of a grade that a learner is shown, and their order. It has no effect on the points or the pass. */
public record GradeDiagnosis(GradeReport report) {

    /** The failures of code that was written and has run, the one to read first at the beginning. */
    public List<CheckReport> mistakes() {
        return FailureGroup.checksOf(FailureGroup.of(report.items())).stream()
                .filter(check -> check.outcome() != Outcome.NOT_RUN)
                .toList();
    }

    /** Adds the failed guarantees behind the given failures, whose short runs are nearer to the cause. */
    public List<CheckReport> withUnmetGuarantees(List<CheckReport> failures) {
        return Stream.concat(failures.stream(), guaranteeFailures().stream()).toList();
    }

    /** The failure to read first, with those of the same cause; one of the bonus only if there is no other. */
    public Optional<FailureGroup> firstFailure() {
        return Stream.of(report.items(), report.bonusItems())
                .filter(part -> report.verdict() == Verdict.GRADED)
                .flatMap(part -> FailureGroup.of(part).stream())
                .findFirst();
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

    /**
     * The guarantee that the result names. None is beside a classic mistake, which tells the cause, nor
     * while the learner is on the way to the pass mark, task by task.
     */
    public Optional<CheckReport> leadingGuarantee() {
        return report.unmetGuarantees().stream()
                .findFirst()
                .filter(first -> report.classicMistakes().isEmpty()
                        && report.omittedTask().isEmpty()
                        && (report.hasEnoughPoints() || report.stage().stop().isEmpty() && !first.isUnwritten()));
    }
}
