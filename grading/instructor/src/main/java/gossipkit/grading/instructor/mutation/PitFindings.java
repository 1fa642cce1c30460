package gossipkit.grading.instructor.mutation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What PIT has to say about one lab. */
public record PitFindings(PitOutcome reference, List<PitOutcome> variants) {

    /** The reference first. */
    public List<PitOutcome> all() {
        return Stream.concat(Stream.of(reference), variants.stream()).toList();
    }

    /** The results of all variants together, if each has current ones. */
    public PitOutcome ofVariants() {
        String name = "variants";
        if (variants.isEmpty()
                || variants.stream().anyMatch(variant -> variant.results().isEmpty())) {
            return PitOutcome.missing(name, variants.stream().anyMatch(PitOutcome::stale));
        }
        PitResults together = new PitResults(mutations(variants.stream()).toList());
        return new PitOutcome(name, Optional.of(together), false, Optional.empty());
    }

    /** The score of the variants, or why there is none. */
    public String variantsText() {
        return variants.isEmpty() ? "no variants" : ofVariants().text();
    }

    /** How many mutations survive without a proof. */
    public long openSurvivors() {
        return mutations(all().stream()).filter(PitMutation::isOpen).count();
    }

    /** Whether a mutation survives with a proof. */
    public boolean hasProvenSurvivors() {
        return mutations(all().stream()).anyMatch(mutation -> mutation.proof().isPresent());
    }

    /** Whether all results are there and current. */
    public boolean isComplete() {
        return all().stream().allMatch(outcome -> outcome.results().isPresent());
    }

    /** Whether the code or the checks have changed since PIT ran. */
    public boolean isStale() {
        return all().stream().anyMatch(PitOutcome::stale);
    }

    private static Stream<PitMutation> mutations(Stream<PitOutcome> outcomes) {
        return outcomes.map(PitOutcome::results)
                .flatMap(Optional::stream)
                .flatMap(results -> results.mutations().stream());
    }
}
