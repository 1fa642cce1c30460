package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.Instances;
import java.lang.reflect.InvocationHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps the calls on some members of each check, for an {@link OtherOrderRun}. Which ones depends on the check alone,
 * so they are the same at home and in a batch. Hidden checks are left out: learners do not have them.
 */
public final class CallSample {

    private static final int EVERY = 8;
    private static final int CALLS_OF_CHECK = 600;

    private final boolean wanted;
    private final List<RecordedMember> members = new ArrayList<>();
    private CheckInfo check;
    private boolean open;
    private int made;
    private AtomicInteger callsLeft;

    CallSample(boolean wanted) {
        this.wanted = wanted;
    }

    /** A try of that check begins, whose members may be kept if it counts. */
    public void beginTry(CheckInfo next, boolean counts) {
        if (next != check) {
            check = next;
            made = 0;
            callsLeft = new AtomicInteger(CALLS_OF_CHECK);
        }
        open = wanted && counts && !next.hidden() && !next.isGuarantee();
    }

    /** That try is over. */
    public void endTry() {
        open = false;
    }

    /** Makes a member, as {@link Instances#make} does. */
    InvocationHandler make(Part part, Instances instances, Object... arguments) throws Throwable {
        if (!open || made++ % EVERY != 0 || callsLeft.get() <= 0) {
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
