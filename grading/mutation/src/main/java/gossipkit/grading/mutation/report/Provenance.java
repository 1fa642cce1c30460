package gossipkit.grading.mutation.report;

import gossipkit.grading.mutation.Origin;
import gossipkit.grading.mutation.PitOutcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Whether each result of a report was recorded, cached or computed now. For PIT's results, see {@link PitOutcome}.
 *
 * @param mutants the origin of each mutant's result with each seed
 * @param classicRuns the origin of each classic mutant's verdict and smallest run
 * @param reference the origin of the reference's grade
 * @param cache the folder with the lab's cached results
 */
public record Provenance(List<Origin> mutants, List<Origin> classicRuns, Origin reference, Path cache) {

    /** What the figures about first failures leave out, if anything. */
    public Optional<String> diagnosticsNote() {
        return mutants.contains(Origin.RECORD_AND_NOW) || mutants.contains(Origin.RECORD_AND_CACHE)
                ? Optional.of("For mutants from the record, these two figures leave out the course's checks.")
                : Optional.empty();
    }
}
