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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The scenarios that each subject of a comparison plays: one, or one for each value of an option.
 *
 * @param key the option, as it is written
 * @param settings in the order in which the values were given
 */
public record Comparison(Optional<String> key, List<Setting> settings) {

    /** @param drills the crashes to try besides; only a comparison of topologies has any */
    record Setting(Optional<String> value, Scenario scenario, List<CrashDrill> drills) {}

    /** The one scenario of a comparison of subjects. */
    public static Comparison of(SimulatedLab<?> lab, List<Said> said) {
        return new Comparison(
                Optional.empty(), List.of(new Setting(Optional.empty(), Scenario.of(lab, said), List.of())));
    }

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
        List<Setting> settings = new ArrayList<>();
        for (String value : new LinkedHashSet<>(List.of(parts[1].split(",", -1)))) {
            Said one = new Said(key, value, OPTION + ": " + key.word());
            List<Said> all = Stream.concat(said.stream(), Stream.of(one)).toList();
            Scenario scenario = Scenario.of(lab, all);
            boolean drilled = key == SiteScenarioKeys.TOPOLOGY && lab instanceof SwimSimulation;
            List<CrashDrill> drills =
                    drilled ? CrashDrill.all(lab, all, scenario.sites().orElseThrow()) : List.of();
            settings.add(new Setting(Optional.of(value), scenario, drills));
        }
        return new Comparison(Optional.of(key.word()), settings);
    }

    /** How many runs one subject takes with so many seeds. */
    public int runs(int seeds) {
        return settings.stream()
                        .mapToInt(setting -> 1 + setting.drills().size())
                        .sum()
                * seeds;
    }

    /** The size of the largest cluster. */
    public int membersMax() {
        return settings.stream()
                .mapToInt(setting -> setting.scenario().settings().members())
                .max()
                .orElseThrow();
    }

    /**
     * Runs one subject with each setting.
     *
     * @param subject as the user has named it
     * @param members the subject, and then that of another lab if it runs over one
     * @param seeds how many runs there are of each; the first has the seed of the scenario, the next one the next
     * @param play runs the scenario itself, and may record it
     * @param runEnded hears of each run, also of a drill
     * @throws gossipkit.grading.cluster.simulation.EndedEarly if a member fails one of them
     */
    public List<Candidate> run(
            String subject,
            List<LoadedSubject> members,
            int seeds,
            Function<ClusterRunner<?>, ClusterRun> play,
            Runnable runEnded) {
        Series series = new Series(members, ClusterRunner.guard(membersMax()), seeds, runEnded);
        List<Candidate> candidates = new ArrayList<>();
        for (Setting setting : settings) {
            String which = subject
                    + setting.value()
                            .map(value -> ", " + key.orElseThrow() + "=" + value)
                            .orElse("");
            List<ClusterRun> runs = series.run(which, setting.scenario(), runner -> {
                runner.countCurves();
                return play.apply(runner);
            });
            List<ComparedFigure> ofDrills = new ArrayList<>();
            for (CrashDrill drill : setting.drills()) {
                List<ClusterRun> crashes = series.run(
                        which + ", " + drill.title(),
                        drill.scenario(),
                        runner -> runner.runUntilAllKnowAfter(CrashDrill.CRASH_AT));
                ofDrills.addAll(SiteFigures.of(drill, crashes));
            }
            candidates.add(new Candidate(subject, setting.value(), runs, ofDrills));
        }
        return candidates;
    }

    /** Runs scenarios on all seeds. */
    private record Series(List<LoadedSubject> members, MemberGuard guard, int seeds, Runnable runEnded) {

        List<ClusterRun> run(String which, Scenario scenario, Function<ClusterRunner<?>, ClusterRun> how) {
            List<ClusterRun> runs = new ArrayList<>();
            for (long seed = scenario.settings().seed(); runs.size() < seeds; seed++) {
                runs.add(how.apply(ClusterRunner.of(members, scenario.withSeed(seed), guard))
                        .complete(which));
                runEnded.run();
            }
            return runs;
        }
    }
}
