package gossipkit.grading.core.result;

import gossipkit.grading.core.lab.Guarantee;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Rule;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The results of all checks of one guarantee, and the state that a report shows for it.
 *
 * @param check the end-to-end check that decides the pass
 * @param laterRuns further checks that also use tasks which a pass does not need, if the learner has written those
 * @param atScale the check with a larger run than a pass needs, if the lab has one
 * @param brokenRule a rule that the guarantee depends on, and that a check of a task has found broken
 */
public record GuaranteeReport(
        String sentence,
        CheckReport check,
        List<LaterRun> laterRuns,
        Optional<CheckReport> atScale,
        Optional<String> brokenRule) {

    /** The check of a guarantee with the operations of a task that a pass does not need. */
    public record LaterRun(Item task, CheckReport check) {}

    /** What a report may say of a guarantee. The first three are enough for a pass. */
    public enum State {
        /** The guarantee held, and no rule that it depends on is broken. */
        HOLDS,
        /** It held in its runs, but a rule that it depends on is broken. */
        AT_RISK,
        /** It is broken only in a {@link LaterRun}, or in the larger run that a pass does not need. */
        IN_PART,
        /** The run that decides the pass has violated the guarantee. */
        BROKEN,
        /** A TODO, an exception or a limit has stopped its run. */
        NOT_SHOWN
    }

    /** One report for each guarantee that was judged, in the order of the instructions. */
    public static List<GuaranteeReport> of(GradeReport report) {
        return report.decidingGuarantees().stream()
                .map(check -> of(report, check))
                .toList();
    }

    /** The report for the guarantee whose pass that check decides. */
    public static GuaranteeReport of(GradeReport report, CheckReport check) {
        // A stored grade may have a guarantee that lab.yaml has since lost.
        Guarantee guarantee = report.lab()
                .guarantee(check.id())
                .orElseGet(() -> new Guarantee(check.id(), check.inWords(), List.of(), List.of()));
        List<LaterRun> laterRuns = guarantee.laterTasks().stream()
                .flatMap(task -> report.guarantees().stream()
                        .filter(run -> run.id().equals(guarantee.checkWith(task)))
                        .map(run -> new LaterRun(task, run)))
                .toList();
        Optional<String> brokenRule = report.diagnosis().mistakes().stream()
                .filter(failed -> failed.endangers(guarantee))
                .findFirst()
                .flatMap(CheckReport::message)
                .flatMap(Message::rule)
                .map(Rule::id);
        Optional<CheckReport> atScale = report.guarantees().stream()
                .filter(run -> run.id().equals(guarantee.checkAtScale()))
                .findFirst();
        return new GuaranteeReport(guarantee.sentence(), check, laterRuns, atScale, brokenRule);
    }

    public State state() {
        if (!check.passed()) {
            return check.breaksGuarantee() ? State.BROKEN : State.NOT_SHOWN;
        }
        if (!brokenFurtherRuns().isEmpty()) {
            return State.IN_PART;
        }
        return brokenRule.isPresent() ? State.AT_RISK : State.HOLDS;
    }

    /** The runs with later tasks or at scale that break it, without duplicates. None if the deciding check failed. */
    public List<CheckReport> brokenFurtherRuns() {
        Set<Optional<String>> findings = new HashSet<>();
        return Stream.concat(atScale.stream(), laterRuns.stream().map(LaterRun::check))
                .filter(run -> check.passed()
                        && run.breaksGuarantee()
                        && findings.add(run.message().map(Message::found)))
                .toList();
    }
}
