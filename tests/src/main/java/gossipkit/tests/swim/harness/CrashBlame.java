package gossipkit.tests.swim.harness;

import gossipkit.sim.ProtocolCrash;
import gossipkit.tests.Subject;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * With {@code rules: page}, an exception or an endless loop counts against the task of the call that it happens in. In
 * the check of an earlier task, such a call does nothing, and the run goes on. So the check still judges its own task.
 */
@API(status = API.Status.INTERNAL)
public final class CrashBlame {

    /** Each crash fails the check. */
    static final CrashBlame STRICT = new CrashBlame(Integer.MAX_VALUE);

    private final int checked;
    private boolean hasSpared;

    private CrashBlame(int checked) {
        this.checked = checked;
    }

    /** Plays a run for a check of that task. If the run fails after a crash that was spared, the report shows the crash. */
    public static void play(int task, Consumer<CrashBlame> run) {
        CrashBlame blame = Subject.knowsDetailedRules() ? STRICT : new CrashBlame(task);
        try {
            run.accept(blame);
        } catch (AssertionError failure) {
            if (blame.hasSpared) {
                run.accept(STRICT);
            }
            throw failure;
        }
    }

    /** Makes a call whose code the learner writes in that task. */
    public Actions call(int task, Supplier<Actions> call) {
        try {
            return call.get();
        } catch (ProtocolCrash crash) {
            if (task <= checked) {
                throw crash;
            }
            hasSpared = true;
            return Actions.NONE;
        }
    }
}
