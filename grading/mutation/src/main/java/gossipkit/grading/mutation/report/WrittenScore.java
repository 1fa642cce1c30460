package gossipkit.grading.mutation.report;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.mutation.KillMatrix;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.MutantResult.Status;
import gossipkit.grading.mutation.Score;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The score of a lab's written mutants (not PIT's). Each mutant's status is final, but it may lack some killers. */
public record WrittenScore(KillMatrix matrix) {

    public Lab lab() {
        return matrix.reference().lab();
    }

    public Score score() {
        return matrix.score();
    }

    /** The score, how it has changed since that report, and each survivor. */
    List<String> lines(Optional<Snapshot> previousReport) {
        if (!matrix.hasScore()) {
            return matrix.errors();
        }
        List<String> lines = new ArrayList<>(List.of(
                score().of() == 0 && matrix.errors().isEmpty()
                        ? "no written mutants"
                        : "written mutants killed: " + matrix.scoreText()));
        lines.addAll(matrix.errors());
        previousReport
                .flatMap(Snapshot::written)
                .filter(before -> !before.equals(score()))
                .ifPresent(before ->
                        lines.add("since the last complete report: " + count(before) + ", now " + count(score())));
        for (MutantResult result : matrix.compiled()) {
            KnownMutant mutant = result.mutant();
            Status status = result.status();
            Optional<Snapshot.Fate> before =
                    previousReport.map(report -> report.mutants().get(mutant.id()));
            if (status == Status.SURVIVED) {
                lines.add(status + ": " + mutant.id() + " (" + mutant.title() + ")");
            } else if (status == Status.KILLED
                    && before.filter(fate -> !fate.is(status)).isPresent()) {
                lines.add("killed now: " + mutant.id());
            }
        }
        return lines;
    }

    private static String count(Score score) {
        return score.killed() + " of " + score.of();
    }
}
