package gossipkit.grading.core.explanation;

import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.PrintedOutput;
import gossipkit.grading.core.engine.Replay;
import gossipkit.grading.core.engine.Sample;
import gossipkit.grading.core.engine.SamplePlayer;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.List;

/** Replays the failing runs of a grade to explain them. It calls the subject, so use it only after all checks. */
public final class Explainer {

    private final KillSwitch killSwitch;
    private final Replay replay;
    private final FailureStateReplay states;
    private final SuspectSearch suspiciousLines;

    /** @param killSwitch enforces the time limit; pass the one of the suite that ran the checks */
    public Explainer(CheckCatalogue catalogue, SuiteSettings settings, KillSwitch killSwitch) {
        this.killSwitch = killSwitch;
        this.replay = new Replay(catalogue, killSwitch);
        this.states = new FailureStateReplay(catalogue, settings);
        this.suspiciousLines = new SuspectSearch(settings);
    }

    /** The results, with the run of each failure made as short as possible. */
    public List<CheckResult> minimised(LoadedSubject subject, List<CheckResult> results) {
        // What the subject prints here is in the diagrams, and must not reach the screen.
        PrintedOutput discardedOutput = new PrintedOutput();
        try (discardedOutput) {
            return results.stream()
                    .map(result -> result.run().isPresent() ? minimised(subject, result) : result)
                    .toList();
        }
    }

    private CheckResult minimised(LoadedSubject subject, CheckResult failed) {
        long seed = failed.token().orElseThrow().seed();
        Failure failure = failed.failure().orElseThrow();
        return HistoryMinimisation.of(new SamplePlayer(subject, seed, killSwitch), failed)
                .map(shortest -> replay.again(subject, Replay.token(failed.check(), seed, shortest.arguments()))
                        .withSample(shortest.arguments())
                        .needing(shortest.awkward())
                        .after(failure.calls()))
                .filter(shorter -> shorter.outcome() == failed.outcome()
                        && shorter.failure().flatMap(Failure::clause).equals(failure.clause()))
                .orElse(failed);
    }

    /** Adds the state after each call to the runs that the report shows as diagrams. */
    public GradeReport withStates(GradeReport report, LoadedSubject subject, List<CheckResult> results) {
        return states.addTo(report, subject, results);
    }

    /** Adds the suspicious lines of the first failure, by comparing the failed runs with those that have passed. */
    public GradeReport withSuspects(
            GradeReport report, LoadedSubject subject, List<CheckResult> results, List<Sample> passed) {
        return suspiciousLines.addTo(report, subject, results, passed);
    }
}
