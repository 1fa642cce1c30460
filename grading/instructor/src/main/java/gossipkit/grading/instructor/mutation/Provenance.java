package gossipkit.grading.instructor.mutation;

import java.nio.file.Path;
import java.util.List;

/**
 * Where the results of a report come from. Those of PIT say it in their {@link PitOutcome}.
 *
 * @param mutants one for each mutant of the matrix and each seed
 * @param classicRuns one for each classic mutant's verdict and smallest run
 * @param reference that of the reference's grade
 * @param cache the folder with the lab's cached results
 */
public record Provenance(List<Origin> mutants, List<Origin> classicRuns, Origin reference, Path cache) {}
