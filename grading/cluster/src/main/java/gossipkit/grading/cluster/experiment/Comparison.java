package gossipkit.grading.cluster.experiment;

import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.grading.cluster.simulation.ClusterRunner;
import gossipkit.grading.cluster.simulation.Key;
import gossipkit.grading.cluster.simulation.MemberGuard;
import gossipkit.grading.cluster.simulation.Said;
import gossipkit.grading.cluster.simulation.Scenario;
import gossipkit.grading.cluster.simulation.SiteScenarioKeys;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.tests.simulation.SimulatedLab;
import gossipkit.tests.swim.simulation.SwimSimulation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * One scenario, with several values of one key.
 *
 * @param key as it is written
 * @param byValue the scenario with each value, in the order in which they were given
 * @param drills for each value, the crashes to try besides; only a comparison of topologies has any
 */
public record Comparison(String key, Map<String, Scenario> byValue, Map<String, List<CrashDrill>> drills) {

    /** What {@code --compare} without a value means in a scenario with sites. */
    public static final String TOPOLOGIES =
            SiteScenarioKeys.TOPOLOGY.word() + "=" + SiteScenarioKeys.FLAT + "," + SiteScenarioKeys.POOLS;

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
        if (key == SiteScenarioKeys.SITES) {
            throw new UsageError(OPTION + ": sites cannot be compared. To compare sizes, use --sites east,west "
                    + OPTION + " nodes=10,40");
        }
        Map<String, Scenario> byValue = new LinkedHashMap<>();
        Map<String, List<CrashDrill>> drills = new HashMap<>();
        for (String value : parts[1].split(",", -1)) {
            Said one = new Said(key, value, OPTION + ": " + key.word());
            List<Said> all = Stream.concat(said.stream(), Stream.of(one)).toList();
            Scenario scenario = Scenario.of(lab, all);
            byValue.put(value, scenario);
            boolean drilled = key == SiteScenarioKeys.TOPOLOGY && lab instanceof SwimSimulation;
            drills.put(
                    value, drilled ? CrashDrill.all(lab, all, scenario.sites().orElseThrow()) : List.of());
        }
        return new Comparison(key.word(), byValue, drills);
    }

    /** How many runs it takes with so many seeds. */
    public int runs(int seeds) {
        return drills.values().stream().mapToInt(some -> 1 + some.size()).sum() * seeds;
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
        int membersMax = byValue.values().stream()
                .mapToInt(scenario -> scenario.settings().members())
                .max()
                .orElseThrow();
        Series series = new Series(subjects, membersMax, seeds, done);
        List<ComparedRow> rows = new ArrayList<>();
        byValue.forEach((value, scenario) -> {
            String which = key + "=" + value;
            List<ClusterRun> runs = series.run(which, scenario, runner -> runner.run(now -> {}));
            List<SiteFigure> figures = new ArrayList<>();
            for (CrashDrill drill : drills.get(value)) {
                List<ClusterRun> crashes = series.run(
                        which + ", " + drill.title(),
                        drill.scenario(),
                        runner -> runner.runUntilAllKnowAfter(CrashDrill.CRASH_AT));
                figures.addAll(SiteFigure.of(drill, crashes));
            }
            rows.add(ComparedRow.of(value, runs, figures));
        });
        return rows;
    }

    /** Runs scenarios on all seeds, and counts the runs. */
    public static final class Series {

        private final List<LoadedSubject> subjects;
        private final MemberGuard guard;
        private final int seeds;
        private final IntConsumer done;
        private int count;

        public Series(List<LoadedSubject> subjects, int membersMax, int seeds, IntConsumer done) {
            this.subjects = subjects;
            this.guard = ClusterRunner.guard(membersMax);
            this.seeds = seeds;
            this.done = done;
        }

        public List<ClusterRun> run(String which, Scenario scenario, Function<ClusterRunner<?>, ClusterRun> how) {
            List<ClusterRun> runs = new ArrayList<>();
            for (long seed = scenario.settings().seed(); runs.size() < seeds; seed++) {
                runs.add(how.apply(ClusterRunner.of(subjects, scenario.withSeed(seed), guard))
                        .complete(which));
                done.accept(++count);
            }
            return runs;
        }
    }
}
