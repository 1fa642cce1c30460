package gossipkit.grading.instructor.mutation;

import java.util.List;
import java.util.Optional;

/**
 * What PIT has to say about the reference or one variant. Stale results are not carried along, so that no page can show
 * them as current.
 *
 * @param name such as {@code reference} or {@code variant bits}
 * @param results present if they are current
 * @param stale whether there are only results from before a change of the code or the checks
 * @param target what was mutated; empty if there are no results, or they are those of several classes
 */
public record PitOutcome(String name, Optional<PitResults> results, boolean stale, Optional<PitTarget> target) {

    static PitOutcome current(PitTarget target, PitResults results) {
        return new PitOutcome(target.name(), Optional.of(results), false, Optional.of(target));
    }

    static PitOutcome missing(String name, boolean stale) {
        return new PitOutcome(name, Optional.empty(), stale, Optional.empty());
    }

    /** Those of one class, in the order of its sources. */
    public List<Survivor> survivors() {
        return target.stream()
                .flatMap(one -> results.orElseThrow().survivors().stream().map(mutation -> new Survivor(one, mutation)))
                .toList();
    }

    /** The score, or why there is none. */
    public String text() {
        return results.map(found -> found.score().toString()).orElse(stale ? "stale" : "not run");
    }
}
