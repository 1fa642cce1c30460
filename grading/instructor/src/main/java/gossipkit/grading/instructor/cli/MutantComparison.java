package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.LearnersView;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.instructor.batch.BatchOrder;
import gossipkit.grading.instructor.batch.MutantFailureSearch;
import gossipkit.grading.instructor.cohort.KnownMistakes;
import gossipkit.grading.instructor.cohort.KnownMistakes.KnownMistake;
import gossipkit.grading.mutation.CourseLab;
import gossipkit.grading.mutation.MutantRun;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Finds the mutants, with their failed checks, that a batch's cohort report compares submissions with. */
record MutantComparison(Equipment equipment, BatchOrder order, Progress progress, Consumer<String> beforeGrading) {

    /** @param failures the failed checks of each submission, named as in its report */
    KnownMistakes mistakes(List<List<String>> failures) {
        List<KnownMutant> mutants;
        try {
            mutants = KnownMutants.ofBase(
                    KnownMutants.of(order.lab(), equipment.mutants().get()));
        } catch (UsageError noMutants) {
            return KnownMistakes.absent(noMutants.getMessage());
        }
        Grader grader = equipment.outcomes(new CourseLab(equipment.kit(), order.lab()).recorded());
        MutantRun run = new MutantRun(equipment.subjects(), grader, order.seed().value(), 1);
        Map<String, String> reportNameById = new LearnersView(order.hiddenChecks(), true).names(run.catalogue());
        List<String> ids = run.catalogue().base().stream().map(CheckInfo::id).toList();
        List<List<String>> failedIds = failures.stream()
                .map(reportNames -> ids.stream()
                        .filter(id -> reportNames.contains(reportNameById.getOrDefault(id, id)))
                        .toList())
                .toList();
        Map<KnownMutant, List<String>> failed = new MutantFailureSearch(
                        mutants, run, equipment.kit().failures(order.lab()), order.seed(), order.kept())
                .find(failedIds, order.lab().terms(), progress, beforeGrading);
        failed.replaceAll((mutant, checks) ->
                checks.stream().map(id -> reportNameById.getOrDefault(id, id)).toList());
        return KnownMistakes.of(mutants.stream()
                .filter(failed::containsKey)
                .map(mutant -> new KnownMistake(mutant.id(), mutant.title(), failed.get(mutant)))
                .toList());
    }
}
