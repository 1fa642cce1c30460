package gossipkit.grading.mutation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What PIT found in the reference, or in variants.
 *
 * @param mutations all that it tried
 */
public record PitResults(List<PitMutation> mutations) {

    /**
     * The mutants that count in a score, with their exclusions.
     *
     * @param mutations those of one line in the order of their instructions
     */
    static PitResults of(List<PitMutation> mutations, EquivalentMutations exclusions) {
        return new PitResults(new PitResults(mutations)
                .with(exclusions).stream()
                        .filter(mutation -> !mutation.isUnchanged())
                        .toList());
    }

    /** All mutants, each with its exclusion. */
    List<PitMutation> with(EquivalentMutations exclusions) {
        return numbered(mutations).stream()
                .map(mutation -> mutation.at(mutation.place(), exclusions.find(mutation)))
                .toList();
    }

    /** Unchanged mutants get a number too, so that an exclusion's number names the same mutant as in PIT's results. */
    private static List<PitMutation> numbered(List<PitMutation> mutations) {
        Function<PitMutation, String> group = mutation -> mutation.line() + " " + mutation.key();
        Map<String, Long> sizes = mutations.stream().collect(Collectors.groupingBy(group, Collectors.counting()));
        Map<String, Integer> seen = new HashMap<>();
        List<PitMutation> numbered = new ArrayList<>();
        for (PitMutation mutation : mutations) {
            String name = group.apply(mutation);
            int place = sizes.get(name) == 1 ? 0 : seen.merge(name, 1, Integer::sum);
            numbered.add(mutation.at(place, Optional.empty()));
        }
        return numbered;
    }

    List<PitMutation> unchanged() {
        return numbered(mutations).stream().filter(PitMutation::isUnchanged).toList();
    }

    /** The same results with those survivors marked as unchanged, which a {@code mutations.xml} does not say. */
    PitResults withUnchanged(List<PitMutation> unchanged) {
        return new PitResults(numbered(mutations).stream()
                .map(one -> one.survived() && unchanged.stream().anyMatch(one::isSameChange) ? one.asUnchanged() : one)
                .toList());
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

    /** Killed out of all. */
    public Score score() {
        int killed = (int) mutations.stream().filter(PitMutation::isKilled).count();
        return new Score(killed, killed + survivors().size());
    }

    /** The score that {@code --min-score} judges and the history keeps. */
    public Score scoreWithoutExcluded() {
        long excluded =
                survivors().stream().filter(PitMutation::leavesDenominator).count();
        return new Score(score().killed(), score().of() - (int) excluded);
    }

    /** What stands beside the score: the survivors by kind, and the score without the excluded ones. */
    public String breakdown() {
        StringJoiner excluded = new StringJoiner(", ", "excluded: ", "; without them: " + scoreWithoutExcluded())
                .setEmptyValue("none excluded");
        StringJoiner counted = new StringJoiner(", ", "; counted as survivors: ", "").setEmptyValue("");
        mutations.stream()
                .flatMap(mutation -> mutation.exclusion().stream())
                .collect(Collectors.groupingBy(Exclusion::kind, TreeMap::new, Collectors.counting()))
                .forEach((kind, count) ->
                        (kind.leavesDenominator() ? excluded : counted).add(count + " " + kind.label()));
        long open = mutations.stream().filter(PitMutation::isOpen).count();
        if (open > 0) {
            counted.add(open + " open");
        }
        StringJoiner scopes = new StringJoiner(", ", "; ", "").setEmptyValue("");
        mutations.stream()
                .flatMap(mutation -> mutation.exclusion().flatMap(Exclusion::scope).stream())
                .collect(Collectors.groupingBy(scope -> scope, TreeMap::new, Collectors.counting()))
                .forEach((scope, count) -> scopes.add("the exclusion of all of " + scope + " covers " + count));
        return excluded.toString() + counted + scopes;
    }
}
