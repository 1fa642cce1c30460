package gossipkit.grading.importer;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.TaskPoints;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * Divides the 100 points of an imported lab among its tasks and checks. An update moves no points between tasks, and
 * gives a new test none, unless all tests of its task are new.
 */
final class PointShares {
    static final int ALL = 100;

    private final LabYamlEditor items;
    private final List<CheckInfo> checks;
    private final Map<String, Integer> rows;

    /** The points in the annotations of the checks, by id. Empty if none has any. */
    private final Map<String, BigDecimal> annotatedPoints;

    /** Takes the checks that earn points, and the number of rows of each by its id. */
    PointShares(LabYamlEditor card, List<CheckInfo> checks, GraderAnnotations annotations, Map<String, Integer> rows) {
        Map<String, BigDecimal> read = annotations.weights(check -> rows.get(check.id()));
        this.annotatedPoints = read.values().stream().anyMatch(points -> points.signum() > 0) ? read : Map.of();
        this.rows = rows;
        this.items = card.in("exercise").in("items");
        this.checks = checks;
    }

    /** @throws UsageError if there are too many tasks for each to be worth something */
    static void requirePointsForEach(List<ImportedTask> tasks) {
        if (tasks.size() > TaskPoints.TASKS_MAX) {
            throw new UsageError("the exercise has " + tasks.size() + " test classes, and a lab can have at most "
                    + TaskPoints.TASKS_MAX + ": each is worth at least " + TaskPoints.TENTH
                    + " of the 100 points. Merge classes, or split the exercise with --exclude");
        }
    }

    /** Writes the tasks of a new lab. They get whole points, unless some task's exact share is less than one. */
    void share(List<ImportedTask> all) {
        Map<ImportedTask, BigDecimal> worths = new LinkedHashMap<>();
        all.stream().filter(task -> worth(task).signum() > 0).forEach(task -> worths.put(task, worth(task)));
        BigDecimal total = TaskPoints.sum(worths.values().stream());
        boolean needsTenths =
                Collections.min(worths.values()).multiply(TaskPoints.ALL).compareTo(total) < 0;
        TaskPoints.divide(worths, needsTenths ? TaskPoints.TENTH : BigDecimal.ONE)
                .forEach((task, share) -> {
                    task.addTo(items, share);
                    for (CheckInfo check : task.among(checks)) {
                        items.in(task.id()).in("weights").put(nameOf(check), weightOf(check));
                        if (!annotatedPoints.isEmpty() && rows.get(check.id()) > 1) {
                            items.in(task.id()).in("byRow").put(nameOf(check), rows.get(check.id()));
                        }
                    }
                });
    }

    /** The sum of the task's annotated points. Without annotations, each task that has a check is worth 1. */
    private BigDecimal worth(ImportedTask task) {
        BigDecimal sum = TaskPoints.sum(task.among(checks).stream().map(this::weightOf));
        return annotatedPoints.isEmpty() ? BigDecimal.valueOf(sum.signum()) : sum;
    }

    private BigDecimal weightOf(CheckInfo check) {
        return annotatedPoints.getOrDefault(check.id(), BigDecimal.ONE);
    }

    /** Updates the tasks in an existing lab.yaml. Throws a {@link UsageError} if a task has no test left. */
    void keep(List<ImportedTask> tasks, Set<String> earlierChecks, Set<String> enabledChecks) {
        for (ImportedTask task : tasks) {
            List<CheckInfo> own = task.among(checks);
            if (own.isEmpty()) {
                throw new UsageError("the task " + task.id() + " would have no test. In lab.yaml, correct its class, or"
                        + " remove it and give its points to other tasks.");
            }
            task.addTo(items, 1);
            LabYamlEditor item = items.in(task.id());
            List<String> names = checks.stream()
                    .filter(check -> check.item().id().equals(task.id()))
                    .map(PointShares::nameOf)
                    .toList();
            item.in("weights").retain(names);
            boolean isAllNew = own.stream().map(CheckInfo::id).noneMatch(earlierChecks::contains);
            for (CheckInfo check : own) {
                BigDecimal defaultWeight = earlierChecks.contains(check.id()) ? BigDecimal.ONE : BigDecimal.ZERO;
                boolean earnsAtOnce = isAllNew || enabledChecks.contains(check.id());
                item.in("weights").putIfAbsent(nameOf(check), earnsAtOnce ? weightOf(check) : defaultWeight);
            }
            if (item.keys().contains("byRow")) {
                LabYamlEditor byRow = item.in("byRow");
                byRow.retain(names);
                byRow.keys().forEach(name -> byRow.put(name, rows.get(task.id() + "." + name)));
            }
        }
    }

    /** The annotated points of each check for which lab.yaml has a different weight, by the check's id. */
    SortedMap<String, BigDecimal> overruledIn(Lab lab) {
        SortedMap<String, BigDecimal> others = new TreeMap<>(annotatedPoints);
        others.keySet()
                .removeIf(id -> annotatedPoints.get(id).signum() == 0
                        || annotatedPoints.get(id).compareTo(lab.weights().of(id)) == 0);
        return others;
    }

    private static String nameOf(CheckInfo check) {
        return check.id().substring(check.item().id().length() + 1);
    }

    /** Returns 50. If the untouched starter gets 50 or more, returns the midpoint between its score and 100. */
    static int passMark(double ofStarter) {
        int half = ALL / 2;
        return Math.round(ofStarter) < half ? half : half + (int) Math.ceil(ofStarter / 2);
    }

    /** The points that a check is worth: its weighted share of its task's points. */
    static double of(CheckInfo check, CheckCatalogue all) {
        ToDoubleFunction<CheckInfo> weight =
                one -> all.lab().weights().of(one.id()).doubleValue();
        return check.item().points().doubleValue()
                * weight.applyAsDouble(check)
                / all.of(check.item()).stream().mapToDouble(weight).sum();
    }
}
