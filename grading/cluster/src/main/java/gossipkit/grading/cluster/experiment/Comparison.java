package gossipkit.grading.cluster.experiment;

import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.grading.cluster.simulation.ClusterRunner;
import gossipkit.grading.cluster.simulation.Key;
import gossipkit.grading.cluster.simulation.MemberGuard;
import gossipkit.grading.cluster.simulation.Said;
import gossipkit.grading.cluster.simulation.Scenario;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.tests.simulation.SimulatedLab;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * One scenario, with several values of one key.
 *
 * @param key as it is written
 * @param byValue the scenario with each value, in the order in which they were given
 */
public record Comparison(String key, Map<String, Scenario> byValue) {

    private static final String OPTION = "--compare";

    /**
     * Reads what a user wants to compare.
     *
     * @param said what holds for all
     * @param compared a key and its values: {@code loss=0%,5%,20%}
     * @throws UsageError if it is anything else, or if that cannot be said of the run
     */
    public static Comparison of(SimulatedLab<?> lab, List<Said> said, String compared) {
        String[] parts = compared.split("=", 2);
        Key key = Key.all().stream()
                .filter(one -> one.word().equals(parts[0]) && !one.isRepeatable() && parts.length == 2)
                .findFirst()
                .orElseThrow(
                        () -> new UsageError(OPTION + ": name an option that can be given once, and its values, such"
                                + " as loss=0%,5%,20%, and not '" + compared + "'"));
        Map<String, Scenario> byValue = new LinkedHashMap<>();
        for (String value : parts[1].split(",", -1)) {
            Said one = new Said(key, value, OPTION + ": " + key.word());
            byValue.put(
                    value,
                    Scenario.of(
                            lab, Stream.concat(said.stream(), Stream.of(one)).toList()));
        }
        return new Comparison(key.word(), byValue);
    }

    /**
     * Runs them all.
     *
     * @param subjects make the members
     * @param seeds how many runs there are of each; the first has the seed of the scenario, the next one the next
     * @param done hears after each run how many are over
     * @throws gossipkit.grading.cluster.simulation.EndedEarly if a member fails one of them
     */
    public List<ComparedRow> rows(List<LoadedSubject> subjects, int seeds, IntConsumer done) {
        MemberGuard guard = ClusterRunner.guard(byValue.values().stream()
                .mapToInt(scenario -> scenario.settings().members())
                .max()
                .orElseThrow());
        List<ComparedRow> rows = new ArrayList<>();
        byValue.forEach((value, scenario) -> {
            List<ClusterRun> runs = new ArrayList<>();
            for (long seed = scenario.settings().seed(); runs.size() < seeds; seed++) {
                runs.add(ClusterRunner.of(subjects, scenario.withSeed(seed), guard)
                        .run(now -> {})
                        .complete(key + "=" + value));
                done.accept(rows.size() * seeds + runs.size());
            }
            rows.add(ComparedRow.of(value, runs));
        });
        return rows;
    }
}
