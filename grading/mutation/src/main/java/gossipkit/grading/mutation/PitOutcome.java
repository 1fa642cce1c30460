package gossipkit.grading.mutation;

import gossipkit.grading.core.course.ActiveCourse;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * PIT's current results for the reference or a variant, or the reason why there are none. Stale results are dropped, so
 * that no page can show them as current.
 *
 * @param name such as {@code reference} or {@code variant bits}
 * @param stale whether there are only results from before a change of the code or the checks
 * @param target what was mutated; empty if there are no results, or they are those of several classes
 * @param problems the problems in the target's file of exclusions
 * @param origins where the result of each mutant comes from
 * @param wholeLab the score of the whole lab, if the results are those of a course's marking
 */
public record PitOutcome(
        String name,
        Optional<PitResults> results,
        boolean stale,
        Optional<PitTarget> target,
        List<ExclusionProblem> problems,
        List<ResultOrigin> origins,
        Optional<Score> wholeLab) {

    static PitOutcome current(PitTarget target, PitResults found, EquivalentMutations exclusions, ResultOrigin origin) {
        PitResults results = PitResults.of(found.mutations(), exclusions);
        // The kit's exclusions need not suit a course's reference. One that does not is simply not applied.
        List<ExclusionProblem> problems =
                ActiveCourse.changesReference(target.lab().id())
                        ? List.of()
                        : exclusions.problems(target.exclusionsFile(), results.survivors(), found.unchanged());
        return new PitOutcome(
                target.name(),
                Optional.of(results),
                false,
                Optional.of(target),
                problems,
                Collections.nCopies(results.mutations().size(), origin),
                Optional.empty());
    }

    /** The same under that marking. There is no score if it needs checks that have not run. */
    PitOutcome under(PitMarking marking) {
        if (results.isEmpty() || !mutations().allMatch(marking::isDecided)) {
            return missing(name, stale || results.isPresent());
        }
        PitResults marked = new PitResults(mutations().map(marking::marked).toList());
        return new PitOutcome(
                name, Optional.of(marked), false, target, problems, origins, results.map(PitResults::score));
    }

    public static PitOutcome missing(String name, boolean stale) {
        return new PitOutcome(name, Optional.empty(), stale, Optional.empty(), List.of(), List.of(), Optional.empty());
    }

    /** The results of several classes together, if each class has current results. */
    public static PitOutcome sum(String name, List<PitOutcome> parts) {
        if (parts.isEmpty() || parts.stream().anyMatch(part -> part.results().isEmpty())) {
            return missing(name, parts.stream().anyMatch(PitOutcome::stale));
        }
        List<ResultOrigin> origins =
                parts.stream().flatMap(part -> part.origins().stream()).toList();
        List<PitMutation> all = parts.stream().flatMap(PitOutcome::mutations).toList();
        Optional<Score> wholeLab = parts.stream()
                .map(part -> part.wholeLab.orElse(part.results.orElseThrow().score()))
                .reduce((one, other) -> new Score(one.killed() + other.killed(), one.of() + other.of()));
        return new PitOutcome(
                name, Optional.of(new PitResults(all)), false, Optional.empty(), List.of(), origins, wholeLab);
    }

    public Stream<PitMutation> mutations() {
        return results.stream().flatMap(found -> found.mutations().stream());
    }

    /** The survivors of one class, in the order of its sources. */
    public List<Survivor> survivors() {
        return target.stream()
                .flatMap(one -> results.orElseThrow().survivors().stream()
                        .map(mutation -> new Survivor(one, mutation, results.get(), Optional.empty())))
                .toList();
    }

    /** What stands beside the score. There must be results. */
    public String breakdown() {
        PitResults found = results.orElseThrow();
        return wholeLab.flatMap(found.score()::besides).map(note -> note + "; ").orElse("") + found.breakdown();
    }

    /** The scores with and without excluded mutants, or why there are none. */
    public String text() {
        return results.map(found -> found.score() + " killed (" + breakdown() + ")")
                .orElse(stale ? "stale" : "not run");
    }
}
