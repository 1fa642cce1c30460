package gossipkit.grading.instructor.review;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.Finding;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A lab that was written for the kit has all that the authors' guide describes. */
record WrittenStandard(Lab lab) implements LabStandard {
    @Override
    public <T> Optional<T> unlessOptional(T problem) {
        return Optional.of(problem);
    }

    @Override
    public Optional<String> problemOfTask(Item task, long shown, long hidden) {
        String what = "the task %s needs one class with @Checks(\"%1$s\") in gossipkit.tests.%s, and has %d";
        return shown == 1 ? Optional.empty() : Optional.of(what.formatted(task.id(), lab, shown));
    }

    @Override
    public List<Finding> texts(KitFolder kit, Optional<CheckCatalogue> checks) {
        return List.of(
                InstructionsReview.review(kit, lab, checks),
                StarterReview.review(kit, lab),
                QuizReview.review(kit, lab));
    }

    @Override
    public Optional<Finding> crossing(ClassesReview classes) {
        return Optional.of(classes.crossing());
    }

    @Override
    public Optional<Finding> sandbox(Equipment equipment, CheckCatalogue checks) {
        return Optional.empty();
    }

    @Override
    public void extras(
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
