package gossipkit.grading.instructor.mutation;

import java.util.Optional;

/**
 * What PIT has to say about the reference or one variant. Stale results are not carried along, so that no page can show
 * them as current.
 *
 * @param name such as {@code reference} or {@code variant bits}
 * @param results present if they are current
 * @param stale whether there are only results from before a change of the code or the checks
 */
public record PitOutcome(String name, Optional<PitResults> results, boolean stale) {

    static PitOutcome current(String name, PitResults results) {
        return new PitOutcome(name, Optional.of(results), false);
    }

    static PitOutcome missing(String name, boolean stale) {
        return new PitOutcome(name, Optional.empty(), stale);
    }

    /** The score, or why there is none. */
    public String text() {
        return results.map(found -> found.score().toString()).orElse(stale ? "stale" : "not run");
    }
}
