package gossipkit.grading.mutation.report;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.ResultOrigin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Whether each result of a mutation report was recorded, cached or computed now. For PIT, see {@link PitOutcome}.
 *
 * @param mutants the origin of each mutant's result with each seed
 * @param classicRuns the origin of each classic mistake's example: whether its mutant passes, and its smallest run
 * @param cache the folder with the lab's cached results
 */
public record ReportProvenance(
        List<ResultOrigin> mutants, List<ResultOrigin> classicRuns, ResultOrigin reference, Path cache) {

    /** What the report's two figures on first failures (rule named, line found) leave out, if anything. */
    public Optional<String> diagnosticsNote(Lab lab) {
        List<String> notes = new ArrayList<>();
        if (!lab.guarantees().isEmpty()) {
            notes.add("These two figures leave out the guarantees. A broken one can put another failure first.");
        }
        if (mutants.contains(ResultOrigin.RECORD_AND_NOW) || mutants.contains(ResultOrigin.RECORD_AND_CACHE)) {
            notes.add("For mutants from the record, these two figures leave out the course's checks.");
        }
        return notes.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", notes));
    }
}
