package gossipkit.grading.core.explanation;

import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.Replay;
import gossipkit.grading.core.engine.RunKind;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.FailureGroup;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.List;
import java.util.Optional;

/**
 * Replays the failing runs that a report shows, to add the members' states or the calls of an imported test. The first
 * failure also gets the changes to the subject's own fields.
 */
final class FailureStateReplay {

    private final KillSwitch killSwitch;
    private final Replay replay;

    FailureStateReplay(CheckCatalogue catalogue, SuiteSettings settings) {
        killSwitch = new KillSwitch(settings.tryLimit());
        replay = new Replay(catalogue, killSwitch);
    }

    GradeReport addTo(GradeReport report, LoadedSubject subject, List<CheckResult> results) {
        RunKind kind = RunKind.of(report.lab());
        if (results.stream().noneMatch(kind::canShowMore)) {
            return report;
        }
        // The points are decided, so these runs share a budget of their own.
        subject.budget().renew();
        killSwitch.newSubject();
        Optional<CheckReport> first = report.diagnosis().firstFailure().map(FailureGroup::first);
        return report.withEachCheck(check -> results.stream()
                .filter(result -> result.check().id().equals(check.id()))
                .filter(result -> kind.showsMore(check, result, first.equals(Optional.of(check))))
                .findFirst()
                .map(result -> first.equals(Optional.of(check))
                        ? replay.withStatesAndFields(subject, result)
                        : replay.withStates(subject, result))
                .map(result -> replay.withCalls(subject, result))
                .map(result -> CheckReport.of(result).withWorth(check.worth()))
                .orElse(check));
    }
}
