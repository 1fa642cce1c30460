package gossipkit.grading.mutation;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.KnownMutant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * What became of one mutant, over all seeds.
 *
 * @param mutant which one
 * @param status whether it was caught
 * @param passes whether it passes with the first seed; empty if that depends on guarantees that have not run
 * @param score the best score that it got with any seed
 * @param bonus the best bonus that it got with any seed; only of mutants of the bonus
 * @param lost the items that it lost points at with some seed, in their order, and the most that it lost there
 * @param killedBy the ids of the checks that failed with every seed, in the catalogue's order. In a course, only those
 *     whose failure costs points or the pass
 * @param failsAtNoCost the course's other checks that failed with every seed
 * @param first the first failure of its report with the first seed, if it has one
 */
public record MutantResult(
        KnownMutant mutant,
        Status status,
        Optional<Boolean> passes,
        Points score,
        Optional<Points> bonus,
        Map<Item, Points> lost,
        List<String> killedBy,
        List<String> failsAtNoCost,
        Optional<FirstFailure> first) {

    /** Copies the collections. */
    public MutantResult {
        lost = Collections.unmodifiableMap(new TreeMap<>(lost));
        killedBy = List.copyOf(killedBy);
    }

    /** @param runs one for each seed */
    static MutantResult of(KnownMutant mutant, List<MutantFailures> runs, CheckCatalogue catalogue) {
        if (runs.get(0).notCompiled()) {
            return new MutantResult(
                    mutant,
                    Status.NOT_COMPILED,
                    Optional.of(false),
                    Points.ZERO,
                    Optional.empty(),
                    Map.of(),
                    List.of(),
                    List.of(),
                    Optional.empty());
        }
        List<GradeReport> reports =
                runs.stream().map(run -> run.grade(catalogue)).toList();
        List<List<ItemReport>> grades =
                reports.stream().map(GradeReport::allItems).toList();
        Map<Item, Points> lost = new TreeMap<>();
        grades.stream()
                .flatMap(List::stream)
                .filter(item -> !item.points().equals(Points.of(item.item().points())))
                .forEach(item -> lost.merge(
                        item.item(),
                        Points.of(item.item().points()).minus(item.points()),
                        BinaryOperator.maxBy(Comparator.naturalOrder())));
        List<String> killers =
                new ArrayList<>(runs.get(0).only(catalogue.checks()).killers());
        runs.forEach(run -> killers.retainAll(run.killers()));
        boolean hasGuarantees =
                runs.get(0).missing(CourseMarking.guaranteesOf(catalogue)).isEmpty();
        Status status = runs.stream().anyMatch(run -> run.killers().isEmpty()) ? Status.SURVIVED : Status.KILLED;
        Optional<Points> bonus = Optional.of(best(grades, true)).filter(points -> mutant.bonus());
        return new MutantResult(
                mutant,
                status,
                Optional.of(reports.get(0).passed()).filter(passed -> !passed || hasGuarantees),
                best(grades, false),
                bonus,
                lost,
                killers,
                List.of(),
                runs.get(0).first());
    }

    /** This result with the points and the pass of another marking, and its status and killers there. */
    MutantResult marked(MutantResult inCourse, Status other, List<String> killers) {
        List<String> free = inCourse.killedBy.stream()
                .filter(check -> !killers.contains(check))
                .toList();
        return new MutantResult(
                mutant, other, inCourse.passes, inCourse.score, inCourse.bonus, inCourse.lost, killers, free, first);
    }

    /** For a column beside the score, such as {@code killed, not passed}. */
    public String verdict() {
        return status.name().toLowerCase(Locale.ROOT).replace('_', ' ')
                + (costsOnlyBonus() ? " in the bonus only" : "")
                + passes.map(passed -> passed ? ", passed" : ", not passed").orElse("");
    }

    private boolean costsOnlyBonus() {
        return status == Status.KILLED
                && !lost.isEmpty()
                && lost.keySet().stream().allMatch(Item::bonus);
    }

    /** The points that it loses, such as {@code 2.5 in leave, 10.0 in the bonus task auto_tune}. */
    public String costText() {
        return lost.isEmpty()
                ? "no points"
                : lost.entrySet().stream()
                        .map(loss -> loss.getValue() + " in " + (loss.getKey().bonus() ? "the bonus task " : "")
                                + loss.getKey().id())
                        .collect(Collectors.joining(", "));
    }

    private static Points best(List<List<ItemReport>> grades, boolean ofBonus) {
        return grades.stream()
                .map(items -> items.stream()
                        .filter(item -> item.item().bonus() == ofBonus)
                        .map(ItemReport::points)
                        .reduce(Points.ZERO, Points::plus))
                .max(Points::compareTo)
                .orElseThrow();
    }

    /** What can become of a mutant. */
    public enum Status {
        /** With every seed, a check failed, or stopped it at a limit. In a course, that cost points or the pass. */
        KILLED,
        /** With some seed, every check passed, or no failure cost anything. */
        SURVIVED,
        /** It concerns only tasks that the course drops, and counts in no score. */
        LEFT_OUT,
        /** An error in the mutant, which counts in no score. */
        NOT_COMPILED
    }

    /**
     * Whether the item that it names caught it, with every seed by the same check. A mistake in the bonus must cost
     * nothing else.
     */
    public boolean isKilledAsDeclared() {
        return status == Status.KILLED
                && (!mutant.bonus() || lost.keySet().stream().allMatch(Item::bonus))
                && killedBy.stream().anyMatch(check -> check.startsWith(mutant.declared() + "."));
    }

    /** Whether its first failure names the rule in its header. */
    public boolean leadsToItsRule() {
        return first.flatMap(FirstFailure::rule).filter(mutant.rule()::equals).isPresent();
    }

    /** Whether the suspects of its first failure include a line with its mistake. */
    public boolean leadsToItsLine() {
        return first.filter(FirstFailure::lineFound).isPresent();
    }

    /** {@code breaks M1, but its first failure names P4 in ping_ack}. */
    public String firstFailureText() {
        return "breaks " + mutant.rule()
                + first.map(failure -> ", but its first failure names " + failure)
                        .orElse(", but has no failure");
    }
}
