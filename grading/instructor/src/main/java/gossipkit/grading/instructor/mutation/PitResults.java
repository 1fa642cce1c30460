package gossipkit.grading.instructor.mutation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What PIT found in the reference, or in variants.
 *
 * @param mutations all that it tried
 */
public record PitResults(List<PitMutation> mutations) {

    /** @param mutations those of one line in the order of their instructions */
    static PitResults of(List<PitMutation> mutations, EquivalentMutations equivalent) {
        Function<PitMutation, String> group = mutation -> mutation.line() + " " + mutation.key();
        Map<String, Long> sizes = mutations.stream().collect(Collectors.groupingBy(group, Collectors.counting()));
        Map<String, Integer> seen = new HashMap<>();
        List<PitMutation> numbered = new ArrayList<>();
        for (PitMutation mutation : mutations) {
            int place = seen.merge(group.apply(mutation), 1, Integer::sum);
            numbered.add(mutation.provenBy(equivalent, sizes.get(group.apply(mutation)) == 1 ? 0 : place));
        }
        return new PitResults(List.copyOf(numbered));
    }

    /**
     * The same results at the lines that they have now, after a change of comments or layout.
     *
     * @param untried the mutations of today's sources
     * @return empty if these are other mutations
     */
    Optional<PitResults> movedTo(List<PitMutation> untried) {
        if (!kinds(mutations).equals(kinds(untried))) {
            return Optional.empty();
        }
        return Optional.of(new PitResults(IntStream.range(0, untried.size())
                .mapToObj(index -> untried.get(index).withResultOf(mutations.get(index)))
                .toList()));
    }

    private static List<String> kinds(List<PitMutation> some) {
        return some.stream().map(one -> one.method() + " " + one.description()).toList();
    }

    /** Those that no check noticed, in the order of the sources. */
    public List<PitMutation> survivors() {
        return mutations.stream()
                .filter(PitMutation::survived)
                .sorted(Comparator.comparing(PitMutation::file).thenComparingInt(PitMutation::line))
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
