package gossipkit.grading.core.grade;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.DeterminismRun;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Sample;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteResult;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.tests.SharedRuns;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Grades a subject in steps: one task at a time for {@code watch} ({@link #begin}, {@link #gradeNext}), or one check at
 * a time for an editor's test runner ({@link #beginTask}, {@link #gradeCheck}, {@link #total}).
 */
public final class StepwiseGrader {

    private final Grader grader;
    private final CheckCatalogue catalogue;
    private final Suite suite;

    /** Passing runs by check id, kept across steps: one task alone has too few for finding suspicious lines. */
    private final Map<String, List<Sample>> passedInSteps = new TreeMap<>();

    /** The results of {@link #gradeCheck}, and of the dropped checks that ran with it, by id. */
    private final Map<String, CheckReport> results = new TreeMap<>();

    private SharedRuns runsOfTasks = new SharedRuns();
    private boolean hasReadHashOrder;

    /** The grader must grade nothing else between the steps of a subject. */
    public StepwiseGrader(Grader grader) {
        this.grader = grader;
        this.catalogue = grader.catalogue();
        this.suite = grader.suite();
    }

    public void begin(LoadedSubject subject) {
        suite.newSubjectInSteps(subject, catalogue.base(), new SharedRuns());
    }

    /**
     * Begins a task for {@link #gradeCheck}. Runs that earlier tasks have played are skipped if they found no fault in
     * this task, unless its determinism check needs their calls.
     *
     * @param subject newly loaded, from the same code as for the earlier tasks
     */
    public void beginTask(LoadedSubject subject, Item task) {
        boolean needsCalls = hasReadHashOrder && catalogue.of(task).stream().anyMatch(DeterminismRun::isNamed);
        suite.newSubjectInSteps(subject, catalogue.base(), needsCalls ? new SharedRuns() : runsOfTasks);
    }

    /** The task to grade again after all others, because its determinism check sees only the calls made before it. */
    public Optional<Item> itemToRepeat(LoadedSubject subject) {
        return catalogue.base().stream()
                .filter(check -> DeterminismRun.isNamed(check, grader.lab().exercise()))
                .filter(check -> subject.instances().observations().usedOrder())
                .map(CheckInfo::item)
                .findFirst();
    }

    /** Grades one more task, as {@link Grader#grade} does. Empty if {@code isCancelled}, asked before each check. */
    public Optional<GradeReport> gradeNext(LoadedSubject subject, long seed, Item item, BooleanSupplier isCancelled) {
        Optional<Item> only = Optional.of(item);
        GradeReport report = grader.grade(
                subject,
                seed,
                only,
                Progress.NONE,
                () -> withEarlierRuns(SuiteResult.of(grader.runnable(subject, only).stream()
                        .takeWhile(check -> !isCancelled.getAsBoolean())
                        .map(check -> suite.runMore(subject, seed, List.of(check), Progress.NONE))
                        .toList())));
        return Optional.of(report).filter(whole -> !isCancelled.getAsBoolean());
    }

    /**
     * Grades one more check of the subject, without a search for suspicious lines. The determinism check repeats the
     * calls of other checks, so its whole task runs with it.
     */
    public GradeReport gradeCheck(LoadedSubject subject, long seed, CheckInfo check) {
        List<CheckInfo> checks =
                DeterminismRun.isNamed(check, grader.lab().exercise()) ? catalogue.of(check.item()) : List.of(check);
        GradeReport report = grader.grade(
                subject.withoutOrigin(),
                seed,
                Optional.of(check.item()),
                Progress.NONE,
                () -> suite.runMore(subject, seed, checks, Progress.NONE));
        hasReadHashOrder |= subject.instances().observations().usedOrder();
        if (report.verdict() != Verdict.GRADED) {
            // A shared run does not remember that it has reached forbidden code.
            runsOfTasks = new SharedRuns();
        }
        report.allChecks().filter(one -> one.id().equals(check.id())).forEach(one -> results.put(one.id(), one));
        report.items().forEach(task -> task.dropped().forEach(one -> results.put(one.id(), one)));
        // Whether a failure is only advice depends on the essential checks, which have run before it.
        List<Item> task = report.items().stream().map(ItemReport::item).toList();
        return report.with(scored(task).toList(), report.bonusItems()).withAdvice();
    }

    /**
     * Adds up the results of {@link #gradeCheck}. Empty until all checks that decide the pass have run.
     *
     * @param step the report of one check, which gives the header and the verdict
     */
    public Optional<GradeReport> total(GradeReport step) {
        boolean complete = Stream.concat(catalogue.base().stream(), catalogue.guarantees().stream())
                .map(CheckInfo::id)
                .filter(grader.lab()::decidesPass)
                .allMatch(results::containsKey);
        List<ItemReport> bonus = scored(grader.lab().bonusItems())
                .filter(task -> !task.checks().isEmpty())
                .toList();
        GradeReport total = step.with(scored(grader.lab().exercise().items()).toList(), bonus);
        return Optional.of(total.withGuarantees(resultsOf(catalogue.guarantees().stream()))
                        .withAdvice())
                .filter(any -> complete);
    }

    private Stream<ItemReport> scored(List<Item> tasks) {
        return tasks.stream()
                .map(task -> Rubric.item(
                        grader.lab(),
                        task,
                        resultsOf(Stream.concat(catalogue.of(task).stream(), catalogue.dropped(task)))));
    }

    private List<CheckReport> resultsOf(Stream<CheckInfo> checks) {
        return checks.flatMap(check -> Stream.ofNullable(results.get(check.id())))
                .toList();
    }

    private SuiteResult withEarlierRuns(SuiteResult step) {
        passedInSteps.putAll(step.passed().stream()
                .collect(Collectors.groupingBy(sample -> sample.check().id())));
        return new SuiteResult(
                step.checks(),
                step.printed(),
                step.visiblePrinted(),
                passedInSteps.values().stream().flatMap(List::stream).toList());
    }
}
