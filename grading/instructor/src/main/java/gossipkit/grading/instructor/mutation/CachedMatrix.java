package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.KnownMutant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A {@link KillMatrix} as JSON can hold it: the keys of a map must be strings. */
record CachedMatrix(long seed, int seeds, GradeReport reference, List<Row> rows) {

    record Loss(Item item, Points points) {}

    record Row(
            KnownMutant mutant,
            MutantResult.Status status,
            Points score,
            Optional<Points> bonus,
            List<Loss> losses,
            List<String> killedBy,
            Optional<FirstFailure> first) {

        static Row of(MutantResult result) {
            List<Loss> losses = result.lost().entrySet().stream()
                    .map(lost -> new Loss(lost.getKey(), lost.getValue()))
                    .toList();
            return new Row(
                    result.mutant(),
                    result.status(),
                    result.score(),
                    result.bonus(),
                    losses,
                    result.killedBy(),
                    result.first());
        }

        MutantResult result() {
            Map<Item, Points> lost = losses.stream().collect(Collectors.toMap(Loss::item, Loss::points));
            return new MutantResult(mutant, status, score, bonus, lost, killedBy, first);
        }
    }

    static CachedMatrix of(KillMatrix matrix) {
        List<Row> rows = matrix.mutants().stream().map(Row::of).toList();
        return new CachedMatrix(matrix.seed(), matrix.seeds(), matrix.reference(), rows);
    }

    KillMatrix matrix() {
        return new KillMatrix(
                seed, seeds, reference, rows.stream().map(Row::result).toList());
    }
}
