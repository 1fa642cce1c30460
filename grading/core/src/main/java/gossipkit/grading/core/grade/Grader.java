package gossipkit.grading.core.grade;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.PrintedOutput;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteResult;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.explanation.Explainer;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.GradeHeader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Grades subjects, one after another; nothing else knows how to. */
public final class Grader {

    private final CheckCatalogue catalogue;
    private final boolean explains;
    private final Suite suite;
    private final GuaranteeRun guaranteeRun;
    private final BonusRun bonusRun;
    private final DroppedChecksRun droppedRun;
    private final Explainer explainer;
    private final String version = KitVersion.text();

    /**
     * @param catalogue the checks
     * @param settings how much to find out about failures
     */
    public Grader(CheckCatalogue catalogue, SuiteSettings settings) {
        this.catalogue = catalogue;
        this.explains = settings.explain();
        this.suite = new Suite(catalogue, settings);
        this.guaranteeRun = new GuaranteeRun(catalogue, suite);
        this.bonusRun = new BonusRun(catalogue, suite);
        this.droppedRun = new DroppedChecksRun(catalogue, settings);
        this.explainer = new Explainer(catalogue, settings, suite.killSwitch());
    }

    /** What it grades answers to. */
    public Lab lab() {
        return catalogue.lab();
    }

    /** Whether its reports have failing runs and suspect lines, and not only outcomes. */
    public boolean explains() {
        return explains;
    }

    /** The checks that it runs. */
    public CheckCatalogue catalogue() {
        return catalogue;
    }

    /** As {@link #grade(LoadedSubject, long, Optional, Progress)}, with nobody listening. */
    public GradeReport grade(LoadedSubject subject, long seed, Optional<Item> item) {
        return grade(subject, seed, item, Progress.NONE);
    }

    /**
     * Runs the checks and scores them. A fault of the grader is a verdict too: {@link Verdict#GRADER_ERROR}.
     *
     * @param subject what to grade
     * @param seed rules everything that is chosen at random
     * @param item only that item, of the base or of the bonus, or {@link Item#GUARANTEES}; or else everything
     * @param progress told about each check that has ended
     */
    public GradeReport grade(LoadedSubject subject, long seed, Optional<Item> item, Progress progress) {
        List<CheckInfo> checks = runnable(subject, item);
        int following = item.isPresent() ? 0 : catalogue.guarantees().size();
        return grade(subject, seed, item, progress, () -> {
            SuiteResult result = suite.run(subject, seed, checks, progress.between(0, following));
            return following == 0 ? result : guaranteeRun.after(result, subject, seed, progress);
        });
    }

    /** A whole grade without the guarantees, for a caller that does not ask whether the subject passes. */
    public GradeReport gradeTasks(LoadedSubject subject, long seed) {
        return grade(
                subject,
                seed,
                Optional.empty(),
                Progress.NONE,
                () -> suite.run(subject, seed, catalogue.base(), Progress.NONE));
    }

    /** Runs and explains some checks of one task. The points of this report mean nothing, since the other checks are missing. */
    public GradeReport gradeChecks(LoadedSubject subject, long seed, List<CheckInfo> checks) {
        return grade(
                subject,
                seed,
                Optional.of(checks.get(0).item()),
                Progress.NONE,
                () -> suite.run(subject, seed, checks, Progress.NONE));
    }

    /**
     * Runs the checks one by one, and returns the first that the subject fails, crashes or loops in. To learn whether a
     * mutant is killed, this costs a fraction of a grade.
     *
     * @throws GraderFault if a check crashed, through no fault of the subject
     */
    public Optional<CheckInfo> firstKiller(LoadedSubject subject, long seed, List<CheckInfo> checks) {
        subject.budget().renew();
        suite.newSubject();
        for (CheckInfo check : checks) {
            SuiteResult result = suite.runMore(subject, seed, List.of(check), Progress.NONE);
            Outcome outcome = result.checks().get(0).outcome();
            if (outcome == Outcome.FAILED || outcome == Outcome.CRASHED || outcome == Outcome.TIMED_OUT) {
                return Optional.of(check);
            }
        }
        return Optional.empty();
    }

    Explainer explainer() {
        return explainer;
    }

    Suite suite() {
        return suite;
    }

    /** The steps of a grade. {@code run} runs the checks that were asked for, apart from those of the bonus. */
    GradeReport grade(
            LoadedSubject subject, long seed, Optional<Item> item, Progress progress, Supplier<SuiteResult> run) {
        subject.budget().renew();
        try {
            SuiteResult base = run.get();
            Optional<String> impure = findForbidden(subject.instances(), lab());
            if (impure.isPresent()) {
                return withoutGrade(subject.name(), subject.isolation(), seed, item, Verdict.FORBIDDEN, impure.get());
            }
            BonusRun.Result bonus =
                    item.isEmpty() ? bonusRun.of(subject, seed, progress) : BonusRun.alone(subject, item.get());
            Results results = minimised(subject, base, bonus).withDropped(droppedRun, subject, seed);
            GradeReport report = scored(subject, seed, item, results);
            report = explainer.withStates(report, subject, results.all());
            return explainer.withSuspects(
                    report, subject, results.all(), results.runs().passed());
        } catch (GraderFault fault) {
            return withoutGrade(subject.name(), subject.isolation(), seed, item, Verdict.GRADER_ERROR, fault.told());
        }
    }

    /** @param runs what all runs have printed, and the tries that have passed */
    private record Results(
            List<CheckResult> base, List<CheckResult> bonus, Optional<String> bonusProblem, SuiteResult runs) {

        Results withDropped(DroppedChecksRun dropped, LoadedSubject subject, long seed) {
            return new Results(
                    dropped.after(base, subject, seed), dropped.after(bonus, subject, seed), bonusProblem, runs);
        }

        List<CheckResult> all() {
            return Stream.concat(base.stream(), bonus.stream()).toList();
        }
    }

    private Results minimised(LoadedSubject subject, SuiteResult base, BonusRun.Result bonus) {
        List<CheckResult> ofBonus = bonus.suite().checks().stream()
                .filter(one -> !lab().terms().dropsCheck(one.check().id()))
                .toList();
        return new Results(
                explainer.minimised(subject, base.checks()),
                explainer.minimised(subject, ofBonus),
                bonus.problem(),
                SuiteResult.of(List.of(base, bonus.suite())));
    }

    private GradeReport scored(LoadedSubject subject, long seed, Optional<Item> item, Results results) {
        GradeReport report = new GradeReport(
                new GradeHeader(version, lab(), subject.name(), OptionalLong.of(seed), subject.isolation()),
                Verdict.GRADED,
                Optional.empty(),
                Rubric.items(lab(), results.base(), item),
                Rubric.guarantees(results.base()),
                results.bonus().isEmpty() ? List.of() : Rubric.bonus(lab(), results.bonus()),
                results.bonusProblem(),
                results.runs().printed(),
                results.runs().visiblePrinted(),
                Optional.empty(),
                subject.origin().map(origin -> origin.compiled().remarks()).orElse(List.of()));
        return report.withAdvice();
    }

    /** Those that were asked for; of the bonus only if there is one. */
    List<CheckInfo> runnable(LoadedSubject subject, Optional<Item> item) {
        boolean missing =
                item.map(Item::bonus).orElse(false) && subject.bonus().usable().isEmpty();
        return missing ? List.of() : checks(item);
    }

    private List<CheckInfo> checks(Optional<Item> item) {
        return item.map(catalogue::of).orElseGet(catalogue::base);
    }

    /** The forbidden code that was reached, or else an input that the members must not have. */
    static Optional<String> findForbidden(Instances instances, Lab lab) {
        return instances
                .observations()
                .forbiddenCall()
                .map(call -> Harmless.line(call, Harmless.CHARS_MAX) + "\n" + KitFolder.page(lab, "ALLOWED.md")
                        + " lists what your class may use.")
                .or(() -> findNondeterminism(instances));
    }

    /** What it prints then it has printed before, and must not reach the screen. */
    @SuppressWarnings("try")
    private static Optional<String> findNondeterminism(Instances instances) {
        try (PrintedOutput dropped = new PrintedOutput()) {
            return instances.findNondeterminism();
        }
    }

    /** The report of a subject that could not be loaded: no points, no check run. */
    public GradeReport ungradable(Ungradable why, Isolation isolation, long seed, Optional<Item> item) {
        return withoutGrade(why.subject(), isolation, seed, item, why.verdict(), why.reason());
    }

    private GradeReport withoutGrade(
            String subject, Isolation isolation, long seed, Optional<Item> item, Verdict verdict, String reason) {
        List<CheckResult> notRun = checks(item).stream()
                .map(check -> CheckResult.of(check, Outcome.NOT_RUN))
                .toList();
        return new GradeReport(
                new GradeHeader(version, catalogue.lab(), subject, OptionalLong.of(seed), isolation),
                verdict,
                Optional.of(reason),
                Rubric.items(catalogue.lab(), notRun, item),
                "");
    }
}
