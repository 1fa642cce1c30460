package gossipkit.grading.instructor.review;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.Finding;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What {@code kit verify} demands of a lab written for the kit: everything in the authors' guide. */
record WrittenStandard(Lab lab) implements LabStandard {
    @Override
    public <T> Optional<T> unlessOptional(T problem) {
        return Optional.of(problem);
    }

    @Override
    public Optional<String> problemOfTask(Item task, long shown, long hidden) {
        String what = "the task %s needs a class with @Checks(\"%1$s\") in gossipkit.tests.%s";
        return shown > 0 ? Optional.empty() : Optional.of(what.formatted(task.id(), lab));
    }

    @Override
    public String demandOnClasses() {
        return "fit the interface";
    }

    @Override
    public String calledType() {
        return lab.exercise().type().getName();
    }

    @Override
    public Finding starter(GradeReport report, Path folder) {
        String requirement = "the starter gets 0.0" + (lab.bonus().isPresent() ? " and bonus 0.0" : "");
        boolean scoresNothing = Verification.isNothing(report, List.of());
        Path file = folder.resolve(lab.exercise().file());
        return new Finding(requirement, scoresNothing, scoresNothing ? "no check passes" : Soak.told(report))
                .blaming(file, "each method must throw, and each check must call one");
    }

    @Override
    public List<Finding> reviewTexts(KitFolder kit, Optional<CheckCatalogue> checks) {
        return List.of(
                InstructionsReview.review(kit, lab, checks),
                StarterReview.review(kit, lab),
                QuizReview.review(kit, lab));
    }

    @Override
    public Optional<Finding> reviewTransferableTypes(ImplementationsReview classes) {
        return Optional.of(classes.reviewTransferableTypes());
    }

    @Override
    public Optional<Finding> sandbox(Equipment equipment, CheckCatalogue checks) {
        return Optional.empty();
    }

    @Override
    public void reviewExtras(
            Equipment equipment, CheckCatalogue checks, Consumer<Finding> listener, Consumer<String> progress) {
        progress.accept("the unit tests");
        listener.accept(UnitTestsReview.review(equipment.kit(), lab));
        progress.accept("the example test");
        try (IsolatedTests isolated = IsolatedTests.start()) {
            listener.accept(new ExampleTestReview(equipment.subjects(), lab).review(isolated));
        }
        progress.accept("the debrief");
        listener.accept(new DebriefReview(equipment, lab).review());
        listener.accept(new HuntReview(equipment, lab).review(Integer.MAX_VALUE, progress));
    }
}
