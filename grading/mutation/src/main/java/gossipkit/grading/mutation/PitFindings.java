package gossipkit.grading.mutation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * PIT's results for the reference and the variants of one lab, as the mutation report shows them.
 *
 * @param variantsPending whether this command has yet to mutate some variants
 * @param unmutated the methods that the reference's score leaves out; none if there is no score
 */
public record PitFindings(
        PitOutcome reference, List<PitOutcome> variants, boolean variantsPending, List<UnmutatedMethod> unmutated) {

    public PitFindings(PitOutcome reference, List<PitOutcome> variants) {
        this(reference, variants, false, List.of());
    }

    /** Returns a copy that marks the variants as pending if any of them has no results yet. */
    public PitFindings beforeVariants() {
        return new PitFindings(
                reference,
                variants,
                variants.stream().anyMatch(variant -> variant.results().isEmpty()),
                unmutated);
    }

    public List<PitOutcome> all() {
        return Stream.concat(Stream.of(reference), variants.stream()).toList();
    }

    /** The results of all variants together, if each variant has current results. */
    public PitOutcome ofVariants() {
        return PitOutcome.sum("variants", variants);
    }

    public String variantsText() {
        if (variantsPending) {
            return "not finished";
        }
        return variants.isEmpty() ? "no variant counts" : ofVariants().text();
    }

    /** The reference's score, its survivors that have no exclusion, and what the score leaves out. */
    public List<String> referenceLines() {
        List<String> lines = new ArrayList<>(List.of("PIT on the reference: " + reference.text()));
        lines.addAll(survivorLines(reference));
        unmutated.forEach(method -> lines.add("no mutant in " + method));
        return lines;
    }

    /** The variants' score, and their survivors that have no exclusion. */
    public List<String> variantLines() {
        List<String> lines = new ArrayList<>(List.of("PIT on the variants:  " + variantsText()));
        variants.forEach(variant -> lines.addAll(survivorLines(variant)));
        return lines;
    }

    private static List<String> survivorLines(PitOutcome outcome) {
        return outcome.survivors().stream()
                .filter(one -> one.mutation().isOpen())
                .map(one -> one.mutation().status() + " in the " + outcome.name() + ": "
                        + one.mutation().file() + ":" + one.mutation().line() + ", " + one.change())
                .toList();
    }

    /** How many mutants are "open": they survive and have no exclusion. */
    public long openSurvivors() {
        return mutations().filter(PitMutation::isOpen).count();
    }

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
