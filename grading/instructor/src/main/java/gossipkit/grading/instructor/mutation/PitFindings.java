package gossipkit.grading.instructor.mutation;

import java.util.List;
import java.util.stream.Stream;

/**
 * What PIT has to say about one lab.
 *
 * @param variantsPending whether this command has yet to mutate some variants
 */
public record PitFindings(PitOutcome reference, List<PitOutcome> variants, boolean variantsPending) {

    /** Findings to which this command adds nothing. */
    public PitFindings(PitOutcome reference, List<PitOutcome> variants) {
        this(reference, variants, false);
    }

    /** These findings, when PIT is about to run on the variants that have no results. */
    public PitFindings beforeVariants() {
        return new PitFindings(
                reference,
                variants,
                variants.stream().anyMatch(variant -> variant.results().isEmpty()));
    }

    /** The reference first. */
    public List<PitOutcome> all() {
        return Stream.concat(Stream.of(reference), variants.stream()).toList();
    }

    /** The results of all variants together, if each has current ones. */
    public PitOutcome ofVariants() {
        return PitOutcome.sum("variants", variants);
    }

    /** The score of the variants, or why there is none. */
    public String variantsText() {
        if (variantsPending) {
            return "not finished";
        }
        return variants.isEmpty() ? "no variants" : ofVariants().text();
    }

    /** How many mutations survive without an exclusion. */
    public long openSurvivors() {
        return mutations().filter(PitMutation::isOpen).count();
    }

    /** Whether a mutation survives with an exclusion. */
    public boolean hasExclusions() {
        return mutations().anyMatch(mutation -> mutation.exclusion().isPresent());
    }

    /** Whether all results are there and current. */
    public boolean isComplete() {
        return all().stream().allMatch(outcome -> outcome.results().isPresent());
    }

    /** Whether the code or the checks have changed since PIT ran. */
    public boolean isStale() {
        return all().stream().anyMatch(PitOutcome::stale);
    }

    /** What is wrong with the exclusions of the classes that have current results. */
    public List<ExclusionProblem> problems() {
        return all().stream().flatMap(outcome -> outcome.problems().stream()).toList();
    }

    private Stream<PitMutation> mutations() {
        return all().stream().flatMap(PitOutcome::mutations);
    }
}
