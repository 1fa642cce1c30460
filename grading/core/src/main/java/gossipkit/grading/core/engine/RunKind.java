package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.host.Limits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** How a lab runs and replays its ordinary tests ({@link CheckInfo#isPlain}). The defaults are for built-in labs. */
public interface RunKind {

    /** A run with more calls is replayed for details only if it is the first failure or breaks a guarantee. */
    int SHORT_RUN_CALLS_MAX = 100;

    static RunKind of(Lab lab) {
        return lab.choose(RunKind.class, new RunKind() {});
    }

    /** Runs a test, and returns why it did not pass. */
    default Optional<Diagnosis> run(OrdinaryTestRun test, LoadedSubject subject, long seed, KillSwitch killSwitch)
            throws TimedOut {
        return test.inGrader(subject, seed, killSwitch);
    }

    default boolean losesCalls(Diagnosis failure) {
        return false;
    }

    /** Whether a check shares static fields with the others of its class. */
    default boolean sharesState(CheckInfo check) {
        return false;
    }

    /** Whether a change of the hidden checks can change the result of a visible one. */
    default boolean dependsOnHiddenChecks() {
        return false;
    }

    /** Whether the tests run in the subject's process, where their output cannot be told from the subject's. */
    default boolean runsBesideSubject() {
        return false;
    }

    /** Whether a replay of the run can add details, such as the members' states. */
    default boolean canShowMore(CheckResult result) {
        return !result.calls().isEmpty();
    }

    /** Whether the run is replayed to add details. {@code isFirst} marks the report's first failure. */
    default boolean showsMore(CheckReport check, CheckResult result, boolean isFirst) {
        boolean matters = isFirst || check.isGuarantee() && check.breaksGuarantee();
        return check.isViolated()
                && canShowMore(result)
                && (matters || result.calls().size() <= SHORT_RUN_CALLS_MAX);
    }

    /** The result with its calls, if its run has not recorded them. */
    default CheckResult withCalls(LoadedSubject subject, CheckResult shown, KillSwitch killSwitch) {
        return shown;
    }

    /** The most CPU time that those checks of one task can take. */
    default Duration computingMax(Lab lab, List<CheckInfo> checks) {
        return Limits.COMPUTING_OF_TASK;
    }
}
