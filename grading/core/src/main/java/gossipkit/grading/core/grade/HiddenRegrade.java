package gossipkit.grading.core.grade;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.DeterminismRun;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.RunKind;
import gossipkit.grading.core.engine.SuiteResult;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.FailureGroup;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Updates a grade after only hidden checks have changed: it runs all hidden checks, and keeps the other results.
 *
 * <p>Each member has its own static fields, so checks affect each other only through the limits that they share, an
 * interrupted call, printed output, essential checks, and the order of failures. If one of these may matter, there is
 * no update, and the caller grades the subject in full.
 */
public final class HiddenRegrade {

    /** A submission that uses this share of its steps, or more, is graded in full. */
    private static final double STEP_BUDGET_SHARE_MAX = 0.75;

    private final Grader grader;
    private final GradeReport oldReport;
    private final double oldStepShare;

    /**
     * @param oldReport a whole grade with the same sources, seed and visible checks
     * @param oldStepShare {@link Budget#shareUsed} of the last grade that ran the visible checks
     */
    public HiddenRegrade(Grader grader, GradeReport oldReport, double oldStepShare) {
        this.grader = grader;
        this.oldReport = oldReport;
        this.oldStepShare = oldStepShare;
    }

    /** Whether the results of a grade's visible checks are independent of its hidden ones. */
    public static boolean isReusable(CheckCatalogue catalogue, GradeReport report, double shareUsed) {
        return !RunKind.of(catalogue.lab()).dependsOnHiddenChecks()
                && catalogue.checks().stream()
                        .filter(CheckInfo::hidden)
                        .noneMatch(check -> check.essential() || DeterminismRun.isNamed(check))
                && report.verdict() == Verdict.GRADED
                && report.bonusProblem().isEmpty()
                && shareUsed < STEP_BUDGET_SHARE_MAX
                && report.printed().isEmpty()
                && report.allChecks().noneMatch(CheckReport::showsPrinted);
    }

    /** The report that a whole grade would give; empty if that is not certain. */
    public Optional<GradeReport> update(SubjectLoader loader, SubjectSources sources, long seed) throws Ungradable {
        if (!isReusable(grader.catalogue(), oldReport, oldStepShare)) {
            return Optional.empty();
        }
        LoadedSubject subject = loader.load(sources);
        Optional<GradeReport> updated;
        try (subject) {
            updated = run(subject, seed);
        } catch (GraderFault reportedByTheWholeGrade) {
            return Optional.empty();
        }
        double share = oldStepShare + subject.budget().shareUsed();
        return updated.filter(report -> isReusable(grader.catalogue(), report, share))
                .filter(this::explainsSameFailures);
    }

    private Optional<GradeReport> run(LoadedSubject subject, long seed) {
        if (subject.bonus().problem().isPresent()) {
            return Optional.empty();
        }
        CheckCatalogue catalogue = grader.catalogue();
        SuiteResult hidden = SuiteResult.of(List.of(
                runHidden(subject, seed, catalogue.base()),
                runHidden(subject, seed, oldReport.bonusItems().isEmpty() ? List.of() : catalogue.bonus())));
        boolean forbidden = Stream.concat(Stream.of(subject.instances()), subject.bonus().usable().stream())
                .anyMatch(instances ->
                        Grader.findForbidden(instances, grader.lab()).isPresent());
        if (forbidden) {
            return Optional.empty();
        }
        List<CheckResult> results = grader.explainer().minimised(subject, hidden.checks());
        return Optional.of(grader.explainer()
                .withStates(merged(results, hidden.printed()), subject, results)
                .withIsolation(subject.isolation()));
    }

    private SuiteResult runHidden(LoadedSubject subject, long seed, List<CheckInfo> checks) {
        return grader.suite()
                .run(subject, seed, checks.stream().filter(CheckInfo::hidden).toList(), Progress.NONE);
    }

    private GradeReport merged(List<CheckResult> hidden, String printed) {
        Map<String, CheckReport> byId = new HashMap<>();
        Stream.concat(oldReport.allChecks(), hidden.stream().map(CheckReport::of))
                .forEach(check -> byId.put(check.id(), check));
        oldReport.allItems().forEach(task -> task.dropped().forEach(check -> byId.put(check.id(), check)));
        List<ItemReport> base = scored(grader.lab().exercise().items(), byId);
        List<ItemReport> bonus = oldReport.bonusItems().isEmpty()
                ? List.of()
                : scored(grader.lab().bonusItems(), byId);
        return oldReport.with(base, bonus).with(base, printed);
    }

    private List<ItemReport> scored(List<Item> items, Map<String, CheckReport> byId) {
        return items.stream()
                .map(item -> Rubric.item(
                        grader.lab(),
                        item,
                        Stream.concat(
                                        grader.catalogue().of(item).stream(),
                                        grader.catalogue().dropped(item))
                                .map(check -> byId.get(check.id()))
                                .toList()))
                .toList();
    }

    /** The first failure shows more states than others, and suspicious lines depend on the order of all failures. */
    private boolean explainsSameFailures(GradeReport updated) {
        return firstIfVisible(updated).equals(firstIfVisible(oldReport))
                && visibleOrder(updated).equals(visibleOrder(oldReport));
    }

    private static Optional<String> firstIfVisible(GradeReport report) {
        return report.diagnosis()
                .firstFailure()
                .map(FailureGroup::first)
                .filter(check -> !check.hidden())
                .map(CheckReport::id);
    }

    private static List<String> visibleOrder(GradeReport report) {
        return FailureGroup.checksOf(report.diagnosis().visibleGroups()).stream()
                .map(CheckReport::id)
                .toList();
    }
}
