package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.FailureGroup;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.List;
import java.util.Optional;

/** Adds the members' states, or the calls of an imported test, to the runs that a report's page draws. A grade without a failure costs nothing here. */
final class ShownStates {

    /** A longer run is repeated only for the first failure and for a guarantee. */
    private static final int SHORT_RUN_CALLS_MAX = 100;

    private final KillSwitch killSwitch;
    private final Replay replay;

    ShownStates(CheckCatalogue catalogue, SuiteSettings settings) {
        killSwitch = new KillSwitch(settings.tryLimit());
        replay = new Replay(catalogue, killSwitch);
    }

    /** @param results those that the report was made from */
    GradeReport addTo(GradeReport report, LoadedSubject subject, List<CheckResult> results) {
        boolean imported = report.lab().isImported();
        if (results.stream()
                .allMatch(result ->
                        imported ? result.run().isEmpty() : result.calls().isEmpty())) {
            return report;
        }
        // The points are decided, so these runs share a budget of their own.
        subject.budget().renew();
        killSwitch.newSubject();
        Optional<CheckReport> first = report.diagnosis().firstFailure().map(FailureGroup::first);
        if (imported) {
            // Each endless call takes all its steps again.
            return report.withEachCheck(check ->
                    check.isViolated() || check.outcome() == Outcome.TIMED_OUT && first.equals(Optional.of(check))
                            ? withCalls(check, subject, results)
                            : check);
        }
        return report.withEachCheck(check -> results.stream()
                .filter(result -> check.isViolated()
                        && !result.calls().isEmpty()
                        && result.check().id().equals(check.id()))
                .filter(result -> first.equals(Optional.of(check))
                        || check.isGuarantee() && check.breaksGuarantee()
                        || result.calls().size() <= SHORT_RUN_CALLS_MAX)
                .findFirst()
                .map(result -> CheckReport.of(replay.withStates(subject, result)))
                .orElse(check));
    }

    private CheckReport withCalls(CheckReport check, LoadedSubject subject, List<CheckResult> results) {
        return results.stream()
                .filter(result -> result.check().id().equals(check.id()))
                .findFirst()
                .map(result -> CheckReport.of(replay.withCalls(subject, result)).withWorth(check.worth()))
                .orElse(check);
    }
}
