package gossipkit.grading.core.lab;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The arithmetic of what tasks are worth: at most one decimal each, and exactly 100 together. */
public final class TaskPoints {

    public static final BigDecimal ALL = BigDecimal.valueOf(100);

    /** The least that a task with points is worth. */
    public static final BigDecimal TENTH = new BigDecimal("0.1");

    /** With more tasks, some would be worth nothing. */
    public static final int TASKS_MAX = 1_000;

    private TaskPoints() {}

    /** The same number, without a decimal if it is whole. Equal points are then equal objects, and print alike. */
    static BigDecimal plain(BigDecimal points) {
        return points.setScale(Math.max(0, points.stripTrailingZeros().scale()));
    }

    public static BigDecimal sum(Stream<BigDecimal> points) {
        return plain(points.reduce(BigDecimal.ZERO, BigDecimal::add));
    }

    /** The stated points of a lab's tasks, scaled so that they add up to 100. */
    static <T> Map<T, BigDecimal> scaled(Map<T, BigDecimal> stated) {
        return sum(stated.values().stream()).equals(ALL) ? stated : divide(stated, TENTH);
    }

    /**
     * Divides 100 points in proportion to the weights. Each positive weight gets one step, and each further step goes to
     * the task that is furthest below its exact share. There must be enough steps for that.
     */
    public static <T> Map<T, BigDecimal> divide(Map<T, BigDecimal> weights, BigDecimal step) {
        List<T> tasks = weights.keySet().stream()
                .filter(task -> weights.get(task).signum() > 0)
                .toList();
        Map<T, Integer> steps = new LinkedHashMap<>();
        weights.forEach((task, weight) -> steps.put(task, weight.signum()));
        int all = ALL.divide(step).intValueExact();
        double total = sum(weights.values().stream()).doubleValue();
        Comparator<T> byLack =
                Comparator.comparingDouble(task -> weights.get(task).doubleValue() * all / total - steps.get(task));
        for (int given = tasks.size(); given < all && !tasks.isEmpty(); given++) {
            steps.merge(Collections.max(tasks, byLack), 1, Integer::sum);
        }
        Map<T, BigDecimal> points = new LinkedHashMap<>();
        steps.forEach((task, count) -> points.put(task, plain(step.multiply(BigDecimal.valueOf(count)))));
        return points;
    }
}
