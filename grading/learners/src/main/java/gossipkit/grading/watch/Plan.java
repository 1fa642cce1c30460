package gossipkit.grading.watch;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.ItemReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What to grade next.
 *
 * @param items the items in turn
 * @param untilFailure whether to stop after the first that fails
 */
record Plan(List<Item> items, boolean untilFailure) {

    /** Everything, as {@code kit grade} does. */
    static Plan all(Lab lab) {
        return new Plan(lab.exercise().items(), false);
    }

    /**
     * After a save: the item whose failure the user looks at; and only when that passes, those after it, and those
     * before it.
     */
    static Plan afterSave(Lab lab, Standing standing) {
        Grades grades = standing.grades();
        if (grades.newest().isEmpty()) {
            return all(lab);
        }
        List<Item> items = new ArrayList<>(lab.exercise().items());
        Collections.rotate(
                items,
                -first(standing).filter(items::contains).map(items::indexOf).orElse(0));
        return new Plan(List.copyOf(items), true);
    }

    /** Whether to stop at what came of an item. After the last there is a score, and its verdict needs the guarantees. */
    boolean endsAt(ItemReport graded) {
        return untilFailure && !graded.isFull() && !graded.item().equals(items.get(items.size() - 1));
    }

    private static Optional<Item> first(Standing standing) {
        Grades grades = standing.grades();
        return standing.shown()
                .map(grades::itemOf)
                .or(() -> grades.items().stream()
                        .filter(task -> !task.isFull())
                        .findFirst()
                        .map(ItemReport::item));
    }
}
