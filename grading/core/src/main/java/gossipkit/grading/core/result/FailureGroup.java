package gossipkit.grading.core.result;

import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.lab.Rule;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Failures with one cause: they name the same rule, the same line of the class threw, or calls did not end.
 *
 * @param item the item of the first
 * @param first the one that shows the cause best
 * @param repeats the others
 */
public record FailureGroup(ItemReport item, CheckReport first, List<CheckReport> repeats) {

    private static final int SCENE_CALLS_MAX = 50;

    /** A rule that breaks only after more calls is mostly about a whole cluster, and follows from another one. */
    private static final int CAUSE_CALLS_MAX = 500;

    /** A classic mistake prevents the pass, and so comes first. Failures that say nothing about the class's code come last. */
    private static final Comparator<Failed> TELLING_FIRST = Comparator.comparing(
                    (Failed failed) -> failed.check().outcome() == Outcome.NOT_RUN)
            .thenComparing(failed -> !failed.check().showsClassicMistake())
            .thenComparing(failed -> failed.check().hidden());

    /** A short scene is easier to read than a history. The earliest task that checks a rule is the one that teaches it. */
    private static final Comparator<Failed> PLAINEST_FIRST = TELLING_FIRST
            .thenComparing(Failed::isLongScene)
            .thenComparing(failed -> failed.check().history())
            .thenComparing(failed -> failed.item().item())
            .thenComparing(failed -> !failed.check().essential())
            .thenComparing(failed -> failed.check().diagram().isEmpty())
            .thenComparing(failed -> !failed.check().alone())
            .thenComparing(
                    failed -> failed.check().diagram().map(Diagram::rowsInAll).orElse(0));

    private record Failed(ItemReport item, CheckReport check) {

        int calls() {
            return check.message()
                    .map(told -> told.failure().calls())
                    .filter(calls -> calls > 0)
                    .orElse(Integer.MAX_VALUE);
        }

        /** No scene is minimised. */
        boolean isLongScene() {
            return !check.history() && takesMoreThan(SCENE_CALLS_MAX);
        }

        boolean takesMoreThan(int calls) {
            return calls() > calls && calls() != Integer.MAX_VALUE;
        }

        /** A rule, a line, or that calls do not end; any other failure stands alone. */
        Object cause() {
            Optional<Failure> failure = check.message().map(Message::failure);
            if (failure.isPresent() && (check.outcome() == Outcome.TIMED_OUT || check.outcome() == Outcome.NOT_RUN)) {
                return check.outcome();
            }
            return failure.<Object>flatMap(Failure::rule)
                    .or(() -> failure.flatMap(Failure::place))
                    .orElse(check.id());
        }
    }

    /**
     * The failures of code that is written, in the order in which to read them. A check that fails because of another
     * rule may blame its own, so of the rules that break in short runs, the one that most checks name comes first; of equals, the one that broke after the fewest
     * calls. While a task is not begun, the tasks keep their order, because later checks may need it. None of this depends
     * on shrinking, so a grade that explains nothing has the same order of causes.
     */
    public static List<FailureGroup> of(List<ItemReport> items) {
        List<Failed> all = items.stream()
                .flatMap(item -> item.failures().stream().map(check -> new Failed(item, check)))
                .filter(failed -> !failed.check().isUnwritten())
                .toList();
        Map<Object, Long> counts = all.stream().collect(Collectors.groupingBy(Failed::cause, Collectors.counting()));
        Set<Object> early = all.stream()
                .filter(failed -> !failed.takesMoreThan(CAUSE_CALLS_MAX))
                .map(Failed::cause)
                .collect(Collectors.toSet());
        Comparator<Failed> order = ItemReport.anyIsNotBegun(items)
                ? TELLING_FIRST.thenComparing(failed -> failed.item().item())
                : TELLING_FIRST;
        return all.stream()
                .sorted(order.thenComparing(failed -> !early.contains(failed.cause()))
                        .thenComparingLong(failed -> -counts.get(failed.cause()))
                        .thenComparingInt(Failed::calls))
                .collect(Collectors.groupingBy(Failed::cause, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(FailureGroup::withOneCause)
                .toList();
    }

    private static FailureGroup withOneCause(List<Failed> failures) {
        List<Failed> sorted = failures.stream().sorted(PLAINEST_FIRST).toList();
        return new FailureGroup(
                sorted.get(0).item(),
                sorted.get(0).check(),
                sorted.stream().skip(1).map(Failed::check).toList());
    }

    /** The failures of all groups, in their order. */
    public static List<CheckReport> checksOf(List<FailureGroup> groups) {
        return groups.stream()
                .flatMap(group -> Stream.concat(Stream.of(group.first), group.repeats.stream()))
                .toList();
    }

    /** The rule that is broken, if the failures name one. */
    public Optional<Rule> rule() {
        return first.message().flatMap(Message::rule);
    }

    /** {@code 3 more checks fail on rule S1}; empty if there are no repeats. */
    public Optional<String> repeatsInWords() {
        String checks = repeats.size() == 1 ? "1 more check fails" : repeats.size() + " more checks fail";
        return Optional.of(checks + rule().map(rule -> " on rule " + rule).orElse(" in the same way"))
                .filter(words -> !repeats.isEmpty());
    }
}
