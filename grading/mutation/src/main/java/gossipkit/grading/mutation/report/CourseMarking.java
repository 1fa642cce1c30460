package gossipkit.grading.mutation.report;

import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.mutation.CourseGrade;
import gossipkit.grading.mutation.IncrementalMatrix;
import gossipkit.grading.mutation.MarkingCost;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.MutantRun;
import gossipkit.grading.report.marking.MarkingScheme;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Applies a course's marking of a lab to its written mutants. The mutation scores say what the checks could catch, and
 * this says what costs a learner points.
 *
 * @param lab with the course's settings
 * @param runs gives the run of a lab's checks
 */
public record CourseMarking(KitFolder kit, Lab lab, Function<Lab, MutantRun> runs) {

    /** Whether the course marks that lab's code in any other way than its lab.yaml does. */
    public static boolean isChanged(Lab lab) {
        boolean addsChecks = !ActiveCourse.owns(lab.id())
                && ActiveCourse.sourceHash(lab.id(), true).isPresent();
        return !lab.isTestsOnly()
                && (Fingerprint.hasOwnMarking(lab)
                        || addsChecks
                        || lab.terms().maxIfNotPassed().isPresent()
                        || !lab.terms().parts().isEmpty());
    }

    /** The cost, if a record or the cache has all that it needs. Empty too if none of those mutants is written. */
    public Optional<MarkingCost> knownCost(List<KnownMutant> mutants) {
        return matrix(mutants).filter(IncrementalMatrix::isComplete).map(this::costOf);
    }

    /** The cost, after grading the mutants that have no result yet. Empty if none of those mutants is written. */
    Optional<MarkingCost> cost(List<KnownMutant> mutants, Progress progress) {
        Optional<IncrementalMatrix> matrix = matrix(mutants);
        matrix.ifPresent(open -> open.complete(progress));
        return matrix.map(this::costOf);
    }

    /** Runs all checks of the marking, also dropped ones, so that the lab's record serves every course. */
    private Optional<IncrementalMatrix> matrix(List<KnownMutant> mutants) {
        return Optional.of(KnownMutants.ofBase(mutants).stream()
                        .filter(mutant -> !mutant.isGenerated())
                        .toList())
                .filter(written -> !written.isEmpty())
                .map(written -> new IncrementalMatrix(kit, runs.apply(Labs.wholeInMarkingOf(lab)), written));
    }

    private MarkingCost costOf(IncrementalMatrix matrix) {
        return new MarkingCost(
                lab,
                matrix.resultsIn(CheckCatalogue.of(lab)).stream()
                        .filter(result -> result.status() != MutantResult.Status.NOT_COMPILED)
                        .toList());
    }

    /** A whole grade of the mutant in this course, with the guarantees. */
    CourseGrade grade(KnownMutant mutant) {
        return CourseGrade.of(runs.apply(lab).gradeAsSubmission(mutant));
    }

    /** Changes whenever a setting does on which {@link #grade} depends. */
    String settings() {
        return Fingerprint.of(lab) + lab.terms().parts() + MarkingScheme.limitOf(lab.passMark(), lab.terms());
    }
}
