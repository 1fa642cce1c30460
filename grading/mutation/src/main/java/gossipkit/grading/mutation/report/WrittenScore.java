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
                        : "written mutants killed: " + score()));
        lines.addAll(matrix.errors());
        previousReport
                .map(this::scoreIn)
                .filter(before -> !before.equals(score()))
                .ifPresent(before ->
                        lines.add("since the last complete report: " + count(before) + ", now " + count(score())));
        for (MutantResult result : matrix.compiled()) {
            KnownMutant mutant = result.mutant();
            Status status = result.status();
            Optional<Status> before = previousReport
                    .map(report -> report.mutants().get(mutant.id()))
                    .map(Snapshot.Fate::status);
            if (status != Status.KILLED) {
                lines.add(status + ": " + mutant.id() + " (" + mutant.title() + ")");
            } else if (before.orElse(status) != status) {
                lines.add("killed now: " + mutant.id());
            }
        }
        return lines;
    }

    /**
     * The score of the written mutants in an earlier report. An old report has only a total, which is used if the lab
     * has no generated mutants. Otherwise the result is null.
     */
    Score scoreIn(Snapshot report) {
        boolean allAreWritten =
                matrix.mutants().stream().map(MutantResult::mutant).noneMatch(KnownMutant::isGenerated);
        return report.written() == null && allAreWritten ? report.scoreOfAll() : report.written();
    }

    private static String count(Score score) {
        return score.killed() + " of " + score.of();
    }
}
