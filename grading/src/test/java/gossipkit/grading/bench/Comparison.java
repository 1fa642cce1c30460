package gossipkit.grading.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;

/**
 * Several ways to do the same thing. The first one is the baseline.
 *
 * @param <T> what one measurement yields
 */
final class Comparison<T> {

    private final Map<String, Callable<T>> ways = new LinkedHashMap<>();
    private final Map<String, List<T>> results = new LinkedHashMap<>();

    /** Adds a way; each call of {@code measure} measures it once. */
    Comparison<T> with(String name, Callable<T> measure) {
        ways.put(name, measure);
        results.put(name, new ArrayList<>());
        return this;
    }

    /** Measures all ways in each round, so that whatever else the machine does disturbs all. */
    Comparison<T> measure(int rounds) throws Exception {
        for (int round = 0; round < rounds; round++) {
            for (Map.Entry<String, Callable<T>> way : ways.entrySet()) {
                results.get(way.getKey()).add(way.getValue().call());
            }
        }
        return this;
    }

    /**
     * Prints the median of one figure for each way, and how many times the baseline it is.
     *
     * @param title the figure, with its unit
     */
    Comparison<T> print(String title, ToDoubleFunction<T> figure) {
        System.out.printf("%n%-70s %8s %8s%n", title, "median", "ratio");
        double baseline = median(results.values().iterator().next(), figure);
        results.forEach((name, measured) -> {
            double median = median(measured, figure);
            System.out.printf("  %-68s %8.2f %8.2f%n", name, median, median / baseline);
        });
        return this;
    }

    private double median(List<T> measured, ToDoubleFunction<T> figure) {
        double[] sorted = measured.stream().mapToDouble(figure).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
