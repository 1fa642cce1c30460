package gossipkit.grading.core.result;

import gossipkit.grading.core.lab.Item;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How far a learner has come. Only the points decide, since learners delete some TODOs early and keep others.
 *
 * @param tasks in the order of the instructions
 */
public record Stage(List<ItemReport> tasks) {

    /** The first task without full points. */
    public Optional<ItemReport> next() {
        return tasks.stream().filter(task -> !task.isFull()).findFirst();
    }

    /**
     * Where the work stops: the first task without full points whose successor has none, like at least half of all later
     * tasks. Unwritten tasks often earn a few points, and one bug in finished code can cost two tasks all of theirs.
     */
    public Optional<Item> stop() {
        return IntStream.range(0, tasks.size() - 1)
                .filter(index -> !tasks.get(index).isFull() && lookUnwritten(tasks.subList(index + 1, tasks.size())))
                .mapToObj(index -> tasks.get(index).item())
                .findFirst();
    }

    private static boolean lookUnwritten(List<ItemReport> later) {
        return earnsNothing(later.get(0))
                && 2 * later.stream().filter(Stage::earnsNothing).count() >= later.size();
    }

    /** An imported lab has no essential checks, and its tasks need not build on each other. */
    private static boolean earnsNothing(ItemReport task) {
        return Stream.concat(task.checks().stream(), task.dropped().stream())
                .anyMatch(check -> check.essential() && !check.passed());
    }

    /** Whether the work stops before that task. A report folds its failures. */
    public boolean stopsBefore(Item task) {
        return stop().filter(last -> last.compareTo(task) < 0).isPresent();
    }

    /** Whether the work stops at or before that task. The symptom of a classic mistake is then only an omission. */
    public boolean isUnfinished(Item task) {
        return stop().filter(last -> last.compareTo(task) <= 0).isPresent();
    }
}
