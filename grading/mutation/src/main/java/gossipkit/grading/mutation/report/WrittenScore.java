package gossipkit.grading.mutation.report;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.mutation.KillMatrix;
import gossipkit.grading.mutation.MutantResult.Status;
import gossipkit.grading.mutation.Score;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What becomes of a lab's written mutants. This is known long before the whole matrix.
 *
 * @param statuses in the order of the catalogue, with the mutants that an import has generated
 */
public record WrittenScore(GradeReport reference, Map<KnownMutant, Status> statuses) {

    public static WrittenScore of(KillMatrix matrix) {
        Map<KnownMutant, Status> statuses = new LinkedHashMap<>();
        matrix.mutants().forEach(result -> statuses.put(result.mutant(), result.status()));
        return new WrittenScore(matrix.reference(), statuses);
    }

    public Lab lab() {
        return reference.lab();
    }

    public Score score() {
        List<Status> written = statuses.keySet().stream()
                .filter(mutant -> !mutant.isGenerated())
                .map(statuses::get)
                .toList();
        return new Score((int) written.stream().filter(Status.KILLED::equals).count(), written.size());
    }

    /** The score, how it has changed since that report, and each survivor. */
    List<String> lines(Optional<Snapshot> last) {
        List<String> lines = new ArrayList<>(
                List.of(score().of() == 0 ? "no written mutants" : "written mutants killed: " + score()));
        reference.allFailures().stream()
                .findFirst()
                .ifPresent(check -> lines.add("WARNING: the reference fails " + check.id()
                        + ", so mutants may only seem killed. Correct that check or the reference"));
        last.map(this::scoreIn)
                .filter(before -> !before.equals(score()))
                .ifPresent(before ->
                        lines.add("since the last complete report: " + count(before) + ", now " + count(score())));
        statuses.forEach((mutant, status) -> {
            Optional<Status> before =
                    last.map(report -> report.mutants().get(mutant.id())).map(Snapshot.Fate::status);
            if (status != Status.KILLED) {
                lines.add(status + ": " + mutant.id() + " (" + mutant.title() + ")");
            } else if (before.orElse(status) != status) {
                lines.add("killed now: " + mutant.id());
            }
        });
        return lines;
    }

    /** Null if an old report has no such score, and its mutants may include generated ones. */
    private Score scoreIn(Snapshot report) {
        boolean allAreWritten = statuses.keySet().stream().noneMatch(KnownMutant::isGenerated);
        return report.written() == null && allAreWritten ? report.scoreOfAll() : report.written();
    }

    private static String count(Score score) {
        return score.killed() + " of " + score.of();
    }
}
