package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.core.base.UsageError;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads the key {@code dropChecks} of {@code course.yaml}. Learners see the list, so it must name no hidden check. */
final class DroppedChecks {

    static final String KEY = "dropChecks";

    private DroppedChecks() {}

    /**
     * The ids of the listed checks. For a listed guarantee, all its {@link Guarantee#possibleChecks} are dropped.
     *
     * @param droppedTasks their checks may be named, but are not returned
     * @throws UsageError if an id is unknown, or a task would have no visible check left
     */
    static Set<String> read(CardNode list, Lab lab, Set<String> droppedTasks) {
        CheckCatalogue catalogue = new CheckCatalogue(lab, CheckCatalogue.shownClasses(lab), List.of());
        List<Item> tasks =
                Stream.concat(lab.items().stream(), Stream.of(Item.GUARANTEES)).toList();
        List<String> visibleIds =
                tasks.stream().flatMap(task -> visibleIdsOf(catalogue, task)).toList();
        Set<String> dropped = new TreeSet<>();
        list.elements().forEach(entry -> dropped.add(idOf(entry, lab, visibleIds)));
        for (Guarantee guarantee : lab.guarantees()) {
            if (dropped.contains(guarantee.check())) {
                guarantee.possibleChecks().filter(visibleIds::contains).forEach(dropped::add);
            }
        }
        for (Item task : tasks) {
            List<String> ids = visibleIdsOf(catalogue, task).toList();
            if (droppedTasks.contains(task.id())) {
                ids.forEach(dropped::remove);
            } else if (!ids.isEmpty() && dropped.containsAll(ids)) {
                throw list.wrongKey(
                        task.equals(Item.GUARANTEES)
                                ? "names all guarantees: write \"guarantees: false\" instead"
                                : "names all visible checks of " + task.id() + ". To drop the task, write \""
                                        + task.id() + ": 0\" below \"points:\", and give its points to other tasks");
            }
        }
        return dropped;
    }

    private static Stream<String> visibleIdsOf(CheckCatalogue catalogue, Item task) {
        return catalogue.of(task).stream().filter(check -> !check.hidden()).map(CheckInfo::id);
    }

    private static String idOf(CardNode entry, Lab lab, List<String> visibleIds) {
        String id = entry.text();
        if (!visibleIds.contains(id)) {
            String nearest = NearestNames.typoOf(id, visibleIds)
                    .map(one -> "; did you mean " + one + "?")
                    .orElseGet(() -> NearestNames.suggest(id, visibleIds));
            throw entry.wrong("names \"" + Harmless.line(id, Harmless.CHARS_MAX)
                    + "\", which is no visible check of this lab"
                    + lab.noteOnMarking(id) + nearest
                    + " To drop a hidden check, delete it from the course");
        }
        return id;
    }
}
