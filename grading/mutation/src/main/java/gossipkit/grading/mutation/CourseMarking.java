package gossipkit.grading.mutation;

import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import java.util.List;
import java.util.Optional;

/**
 * A course's marking of a lab, as a query of a mutant's outcomes. The mutant is killed only if it loses points or the
 * pass.
 *
 * @param graded the checks of the lab with the course's settings
 */
public record CourseMarking(CheckCatalogue graded) {

    /** Empty if the course marks that lab's code as its lab.yaml does, and each failed check costs points. */
    public static Optional<CourseMarking> of(Lab lab) {
        boolean addsChecks = !ActiveCourse.owns(lab.id())
                && ActiveCourse.sourceHash(lab.id(), true).isPresent();
        boolean hasOwnTerms = Fingerprint.hasOwnMarking(lab)
                || addsChecks
                || ActiveCourse.changesReference(lab.id())
                || lab.terms().maxIfNotPassed().isPresent()
                || !lab.terms().parts().isEmpty();
        return Optional.of(lab)
                .filter(any -> !lab.isTestsOnly() && (hasOwnTerms || ActiveCourse.owns(lab.id())))
                .map(any -> new CourseMarking(CheckCatalogue.of(lab)))
                .filter(marking -> hasOwnTerms || marking.hasFreeChecks());
    }

    public Lab lab() {
        return graded.lab();
    }

    /** Whether a check can fail at no cost. Otherwise the scores are those of the whole lab. */
    public boolean hasFreeChecks() {
        return lab().marking().isShort()
                || !lab().terms().dropped().isEmpty()
                || graded.checks().stream()
                        .anyMatch(check -> !check.item().hasPoints()
                                || lab().weights().of(check.id()).signum() == 0);
    }

    /** The guarantees that decide the pass. */
    static List<CheckInfo> guaranteesOf(CheckCatalogue catalogue) {
        return catalogue.guarantees().stream()
                .filter(check -> catalogue.lab().decidesPass(check.id()))
                .toList();
    }

    boolean costs(MutantFailures outcomes) {
        GradeReport grade = outcomes.grade(graded);
        return !grade.passed()
                || grade.allItems().stream()
                        .anyMatch(task ->
                                !task.points().equals(Points.of(task.item().points())));
    }

    /**
     * The ids of the course's checks whose failure costs points or the pass, in the catalogue's order. Guarantees are
     * named only if no task's check is, since they need not have run then.
     */
    List<String> killersIn(MutantFailures outcomes) {
        List<String> ofTasks = costingAmong(graded.checks(), outcomes);
        return ofTasks.isEmpty() ? costingAmong(guaranteesOf(graded), outcomes) : ofTasks;
    }

    private List<String> costingAmong(List<CheckInfo> checks, MutantFailures outcomes) {
        return checks.stream()
                .filter(check -> outcomes.fails(check) && costs(outcomes.only(List.of(check))))
                .map(CheckInfo::id)
                .toList();
    }

    /** @param tasks the ids of the tasks that the mutant concerns */
    MutantResult.Status statusOf(List<MutantFailures> bySeed, List<String> tasks) {
        if (bySeed.stream().allMatch(this::costs)) {
            return MutantResult.Status.KILLED;
        }
        return !tasks.isEmpty() && tasks.stream().allMatch(lab().terms()::drops)
                ? MutantResult.Status.LEFT_OUT
                : MutantResult.Status.SURVIVED;
    }
}
