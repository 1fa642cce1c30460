package gossipkit.grading.core.lab;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** How the checks of an imported lab share a task's points: {@code weights} and {@code byRow} in {@code lab.yaml}. */
public final class CheckWeights {

    static final CheckWeights EQUAL = new CheckWeights(Map.of());

    private static final String WEIGHTS = "weights";
    private static final String BY_ROW = "byRow";
    private static final int ROWS_MAX = 1_000_000;

    private final Map<String, CardNode> tasks;
    private final Map<String, BigDecimal> weights = new HashMap<>();
    private final Map<String, Integer> rows = new HashMap<>();

    CheckWeights(Map<String, CardNode> tasks) {
        this.tasks = tasks;
        tasks.forEach((task, node) -> {
            entriesOf(node, WEIGHTS).forEach((check, weight) -> weights.put(task + "." + check, weight.decimal()));
            node.find(BY_ROW).filter(CardNode::isList).ifPresent(list -> {
                throw list.wrongKey("needs the number of rows of each check, as in {adds-up: 5}");
            });
            entriesOf(node, BY_ROW).forEach((check, count) -> rows.put(task + "." + check, count.number(1, ROWS_MAX)));
        });
    }

    private static Map<String, CardNode> entriesOf(CardNode task, String key) {
        return task.find(key).map(CardNode::entriesIfAny).orElse(Map.of());
    }

    /** Refuses both keys in a lab that is not imported: it awards points by rules, and would ignore them. */
    static void refuseIn(CardNode task) {
        Stream.of(WEIGHTS, BY_ROW)
                .flatMap(key -> task.find(key).stream())
                .findFirst()
                .ifPresent(node -> {
                    throw node.wrongKey("works only in an imported lab: remove it");
                });
    }

    /** The weight of the check with that id; 1 if {@code lab.yaml} gives none. */
    public BigDecimal of(String check) {
        return weights.getOrDefault(check, BigDecimal.ONE);
    }

    /** How many rows the check with that id has, if each row earns points separately. */
    public Optional<Integer> rows(String check) {
        return Optional.ofNullable(rows.get(check));
    }

    /**
     * Validates the weights against the lab's checks. Checks in the course's {@code checks} folder need no weight.
     *
     * @throws UsageError if a key names an unknown check, a weighted task has a test without a weight, or no check
     *     can earn a task's points
     */
    public void requireFit(Lab lab) {
        if (weights.isEmpty() && rows.isEmpty()) {
            return;
        }
        CheckCatalogue catalogue = CheckCatalogue.unverified(lab);
        for (Item item : lab.exercise().items()) {
            CardNode task = tasks.get(item.id());
            List<String> names = Stream.concat(catalogue.of(item).stream().map(CheckInfo::id), lab.leftOut().stream())
                    .filter(id -> id.startsWith(item.id() + "."))
                    .map(CheckWeights::nameOf)
                    .toList();
            Stream.of(WEIGHTS, BY_ROW)
                    .flatMap(key -> task.find(key).stream())
                    .forEach(node -> node.entriesAmong(names, "check"));
            if (!entriesOf(task, WEIGHTS).isEmpty()) {
                requireComplete(task, item, catalogue.of(item));
            }
        }
    }

    private void requireComplete(CardNode task, Item item, List<CheckInfo> checks) {
        List<String> missing = checks.stream()
                .filter(check -> !weights.containsKey(check.id())
                        && task.texts("class").contains(check.type().getName()))
                .map(check -> nameOf(check.id()))
                .toList();
        if (!missing.isEmpty()) {
            throw task.get(WEIGHTS)
                    .wrongKey("lacks " + String.join(", ", missing) + ". A new test takes points from the"
                            + " others, so give it a weight, such as \"" + missing.get(0)
                            + ": 1\". With 0, no points move");
        } else if (item.hasPoints()
                && checks.stream().allMatch(check -> of(check.id()).signum() == 0)) {
            throw task.get(WEIGHTS)
                    .wrongKey("are all 0: raise one, or give the points of " + item.id() + " to other tasks");
        }
    }

    private static String nameOf(String check) {
        return check.substring(check.indexOf('.') + 1);
    }
}
