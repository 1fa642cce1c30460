package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.Instances;
import java.lang.reflect.InvocationHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Records the calls on every eighth member that a check creates, so that {@link DeterminismRun} can repeat them. The
 * sample is the same locally and in a batch. Hidden checks are left out, since learners do not have them.
 */
public final class CallSample {

    private static final int SAMPLING_INTERVAL = 8;
    private static final int CALLS_PER_CHECK_MAX = 600;

    private final boolean enabled;
    private final List<RecordedMember> members = new ArrayList<>();
    private CheckInfo check;
    private boolean isSampling;
    private int membersCreated;
    private AtomicInteger callsLeft;

    CallSample(boolean enabled) {
        this.enabled = enabled;
    }

    /** Begins a try of a check. {@code maySample} is false for a try that only shrinks a failure. */
    public void beginTry(CheckInfo next, boolean maySample) {
        if (next != check) {
            check = next;
            membersCreated = 0;
            callsLeft = new AtomicInteger(CALLS_PER_CHECK_MAX);
        }
        isSampling = enabled && maySample && !next.hidden() && !next.isGuarantee();
    }

    public void endTry() {
        isSampling = false;
    }

    /** Creates a member as {@link Instances#make} does, and records its calls if it belongs to the sample. */
    InvocationHandler make(Part part, Instances instances, Object... arguments) throws Throwable {
        if (!isSampling || membersCreated++ % SAMPLING_INTERVAL != 0 || callsLeft.get() <= 0) {
            return instances.make(arguments);
        }
        RecordedMember member = new RecordedMember(check, part.contract(), callsLeft, arguments);
        members.add(member);
        return member.make(instances);
    }

    List<RecordedMember> members() {
        return members;
    }
}
