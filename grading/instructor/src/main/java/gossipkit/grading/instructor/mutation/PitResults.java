package gossipkit.grading.instructor.mutation;

import java.util.Comparator;
import java.util.List;

/**
 * What PIT found in the reference, or in variants.
 *
 * @param mutations all that it tried
 */
public record PitResults(List<PitMutation> mutations) {

    static PitResults of(List<PitMutation> mutations, EquivalentMutations equivalent) {
        return new PitResults(mutations.stream()
                .map(mutation -> mutation.provenBy(equivalent))
                .toList());
    }

    /** Those that no check noticed, those without a proof first. */
    public List<PitMutation> survivors() {
        return mutations.stream()
                .filter(PitMutation::survived)
                .sorted(Comparator.comparing(PitMutation::isOpen).reversed())
                .toList();
    }

    /** How many survivors are proven to change nothing. */
    public int proven() {
        return (int) survivors().stream().filter(mutation -> !mutation.isOpen()).count();
    }

    /** The share that was noticed of those that could be. */
    public Score score() {
        return new Score(mutations.size() - survivors().size(), mutations.size() - proven());
    }
}
