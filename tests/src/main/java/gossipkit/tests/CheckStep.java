package gossipkit.tests;

import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The calls that a check is about to judge: those from the step's beginning until now. If they break a rule, the report
 * marks them in its diagram. Use it only where all earlier calls have been judged too, or cannot matter.
 */
@API(status = API.Status.INTERNAL)
public final class CheckStep {

    private final int firstCall;
    private final Optional<Run> run = Subject.lastRun();
    private final long rehearsals = Subject.rehearsals();

    private CheckStep(int firstCall) {
        this.firstCall = firstCall;
    }

    /** A step that begins with the next call. */
    public static CheckStep begin() {
        return new CheckStep(RunState.current().recordedCalls() + 1);
    }

    /** A step that began with the last call that was no query. */
    public static CheckStep lastCall() {
        return new CheckStep(RunState.current().lastRecordedCommand());
    }

    /** A step without calls, for a judgement inside a larger step that cannot tell which call is at fault. */
    public static CheckStep unknown() {
        return new CheckStep(Integer.MAX_VALUE);
    }

    /** Runs the judgement, and blames this step for a rule that it finds broken. */
    public void judge(Runnable judgement) {
        try {
            judgement.run();
        } catch (RuleBroken broken) {
            throw blame(broken);
        }
    }

    /** Blames this step, unless the check has since begun another run, which the report then shows. */
    public RuleBroken blame(RuleBroken broken) {
        if (run.equals(Subject.lastRun()) && rehearsals == Subject.rehearsals()) {
            broken.blameCallsFrom(firstCall);
        }
        return broken;
    }
}
