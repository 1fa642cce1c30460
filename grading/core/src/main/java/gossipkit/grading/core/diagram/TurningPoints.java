package gossipkit.grading.core.diagram;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the rows that show how a run broke a guarantee. The check notices that only at the end, often long after the
 * faults and the changes of belief that caused it.
 */
final class TurningPoints {

    private TurningPoints() {}

    /**
     * The turning points of a run, oldest first: the latest of each fault, the latest of each change of belief with the
     * timers that its call set, the first change after the last fault, the last change, and the end.
     *
     * @param about the member that the failure is about; changes of belief about others count only as the last change
     */
    static List<Row> of(List<Row> rows, Optional<String> about) {
        Predicate<Row> changesBelief = row -> row.changes().stream()
                .anyMatch(change -> about.map(change.about()::equals).orElse(true));
        NavigableSet<Integer> changes = latestOfEach(rows, changesBelief);
        NavigableSet<Integer> points = latestOfEach(rows, Row::done);
        points.addAll(changes);
        points.addAll(timersSetBy(rows, changes));

        int lastFault = where(rows, row -> row.mark() == DiagramRow.CRASH || row.mark() == DiagramRow.NOTE)
                .filter(index -> rows.get(index).at() < rows.getLast().at())
                .max()
                .orElse(0);
        where(rows, changesBelief).filter(index -> index > lastFault).min().ifPresent(points::add);
        where(rows, row -> !row.changes().isEmpty()).max().ifPresent(points::add);
        where(rows, Row::lastCall).forEach(points::add);
        points.add(rows.size() - 1);
        return points.stream().map(rows::get).toList();
    }

    /** Of rows that repeat each other, the latest is the nearest to the failure. */
    private static NavigableSet<Integer> latestOfEach(List<Row> rows, Predicate<Row> which) {
        Map<Object, Integer> latest = new HashMap<>();
        where(rows, which).forEach(index -> latest.put(rows.get(index).content(), index));
        return new TreeSet<>(latest.values());
    }

    /** A timer that should end a suspicion matters most if it does nothing. */
    private static List<Integer> timersSetBy(List<Row> rows, Set<Integer> causes) {
        Set<Integer> calls = new HashSet<>();
        Optional<StoryCallMatcher.Call> current = Optional.empty();
        for (int index = 0; index < rows.size(); index++) {
            if (rows.get(index).begins().isPresent()) {
                current = rows.get(index).begins();
            }
            if (causes.contains(index)) {
                current.ifPresent(call -> calls.add(call.number()));
            }
        }
        return where(
                        rows,
                        row -> row.begins()
                                .flatMap(StoryCallMatcher.Call::setBy)
                                .filter(calls::contains)
                                .isPresent())
                .boxed()
                .toList();
    }

    private static IntStream where(List<Row> rows, Predicate<Row> which) {
        return IntStream.range(0, rows.size()).filter(index -> which.test(rows.get(index)));
    }
}
