package gossipkit.grading.instructor.review;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.TestFailure;
import gossipkit.grading.core.grade.ReferenceCheck.Loss;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import gossipkit.grading.mutation.GradedMutants;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What {@code kit verify} demands of an imported lab: tests, a reference and a starter. The rest is optional. */
record ImportedStandard(Lab lab) implements LabStandard {
    @Override
    public <T> Optional<T> unlessOptional(T problem) {
        return Optional.empty();
    }

    @Override
    public Optional<String> problemOfTask(Item task, long shown, long hidden) {
        return shown + hidden > 0 ? Optional.empty() : Optional.of("the task " + task.id() + " has no test class");
    }

    @Override
    public String demandOnClasses() {
        return "compile";
    }

    @Override
    public String calledType() {
        return lab.exercise().className();
    }

    @Override
    public Finding starter(GradeReport report, Path folder) {
        boolean fails = report.verdict() == Verdict.GRADED && !report.passed();
        return new Finding("the starter does not pass", fails, "it gets " + report.score())
                .blaming(folder, "take code out of it, or raise the pass mark");
    }

    /** The instructions are the teacher's own, in any form. */
    @Override
    public List<Finding> reviewTexts(KitFolder kit, Optional<CheckCatalogue> checks) {
        return List.of();
    }

    @Override
    public Optional<Finding> reviewTransferableTypes(ImplementationsReview classes) {
        return Optional.empty();
    }

    @Override
    public Optional<Finding> sandbox(Equipment equipment, CheckCatalogue checks) {
        Subjects subjects = equipment.subjects();
        CompiledSubject reference = Ungradable.orFault(
                () -> subjects.compile(subjects.reference(lab).sources()));
        try (CheckSandbox sandbox = new CheckSandbox(lab)) {
            sandbox.speedUp(() -> reference, checks);
            List<Flaw> flaws = sandbox.failures(reference, checks).stream()
                    .map(loss -> flaw(equipment.kit(), checks, loss))
                    .toList();
            return Optional.of(Finding.of(
                    "the reference passes in the sandbox", checks.checks().size() + " checks", flaws));
        }
    }

    @Override
    public void reviewExtras(
            Equipment equipment, CheckCatalogue checks, Consumer<Finding> listener, Consumer<String> progress) {
        long withoutHints = checks.checks().stream()
                .filter(check -> !check.hidden() && check.hints().isEmpty())
                .count();

        if (withoutHints > 0 && lab.clauses().isEmpty()) {
            listener.accept(Finding.advice(
                    "no hints for " + withoutHints + " of " + checks.checks().size() + " checks",
                    "a report would show them under a failure"));
        }
        new GradedMutants(equipment.kit(), lab)
                .warning()
                .ifPresent(warning -> listener.accept(Finding.advice("graded tests", warning)));
        if (lab.rules().isEmpty()) {
            listener.accept(Finding.advice("no rules", "a cohort report would count the learners who break each rule"));
        }
        if (!Files.isDirectory(equipment.kit().variants(lab))) {
            listener.accept(
                    Finding.advice("no variants", "another correct solution would show a test that demands too much"));
        }
        if (lab.guarantees().isEmpty()) {
            listener.accept(Finding.advice("no guarantees", "the points alone decide who passes"));
        }
        if (lab.classicMistakes().isEmpty()) {
            listener.accept(Finding.advice("no classic mistakes", "a report would name a well-known mistake"));
        }
    }

    private Flaw flaw(KitFolder kit, CheckCatalogue checks, Loss loss) {
        String cause = cause(loss.failure());
        return loss.check()
                .flatMap(checks::check)
                .map(check -> CheckClassesReview.flawIn(kit, check.method(), cause))
                .orElseGet(() -> new Flaw(kit.card(lab), cause));
    }

    private static String cause(Failure failure) {
        return Harmless.line(failure.found(), Harmless.CHARS_MAX)
                + (failure.found().startsWith(TestFailure.SKIPPED) ? ". List it under leftOut in lab.yaml" : "");
    }
}
