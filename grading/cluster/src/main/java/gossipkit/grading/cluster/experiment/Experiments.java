package gossipkit.grading.cluster.experiment;

import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.grading.cluster.simulation.ClusterRunner;
import gossipkit.grading.cluster.simulation.Key;
import gossipkit.grading.cluster.simulation.MemberGuard;
import gossipkit.grading.cluster.simulation.Said;
import gossipkit.grading.cluster.simulation.Scenario;
import gossipkit.grading.cluster.simulation.SimulatedLabs;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs clusters for claims, and each of them only once: many claims look at the same run. */
final class Experiments {

    private record Run(String lab, Map<String, String> said, boolean untilAllKnow, long seed) {}

    private static final int MEMBERS_MAX = 1_024;

    private final List<LoadedSubject> subjects;
    private final MemberGuard guard = ClusterRunner.guard(MEMBERS_MAX);
    private final Map<Run, ClusterRun> runs = new HashMap<>();

    Experiments(List<LoadedSubject> subjects) {
        this.subjects = subjects;
    }

    /** Forgets the runs so far: those of another seed are others. */
    void nextSeed() {
        runs.clear();
    }

    /**
     * What a claim looks at, on one seed.
     *
     * @throws gossipkit.grading.cluster.simulation.EndedEarly if a member fails the run
     */
    ClusterRun run(Claim claim, Map<String, String> said, long seed) {
        boolean untilAllKnow = claim.figure().untilAllKnow();
        return runs.computeIfAbsent(new Run(claim.lab(), said, untilAllKnow, seed), run -> {
            List<LoadedSubject> members = subjects.stream()
                    .filter(subject -> subject.lab().id().equals(claim.lab()))
                    .toList();
            ClusterRunner<?> runner =
                    ClusterRunner.of(members, scenario(claim.lab(), said).withSeed(seed), guard);
            return (untilAllKnow ? runner.runUntilAllKnow() : runner.run(now -> {})).complete(claim.id());
        });
    }

    private static Scenario scenario(String lab, Map<String, String> said) {
        List<Said> all = Key.all().stream()
                .filter(key -> said.containsKey(key.word()))
                .map(key -> new Said(key, said.get(key.word()), key.word()))
                .toList();
        return Scenario.of(SimulatedLabs.of(Labs.of(lab)).inStep(), all);
    }
}
