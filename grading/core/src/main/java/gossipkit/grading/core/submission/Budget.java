package gossipkit.grading.core.submission;

import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.Limits;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * What a subject may still use up in the task under way: whoever stays inside the limit of each call can be too slow all
 * the same.
 */
public final class Budget {

    private final Map<Method, Long> stepsByMethod = new LinkedHashMap<>();
    private Method called;
    private Method tooSlow;
    private long steps;
    private long stepsOfCallMax;
    private long stepsOfTaskMax;
    private long nanos;
    private long stepsEver;
    private long nanosEver;
    private boolean interrupted;
    private volatile boolean metLimit;
    private volatile boolean cutsShort = true;
    private volatile HangCounter hangs = new HangCounter();

    /** A whole one. */
    public Budget() {
        renew();
    }

    /** Another grade begins. */
    public synchronized void renew() {
        stepsOfCallMax = 0;
        stepsOfTaskMax = 0;
        refill();
    }

    private void refill() {
        steps = Limits.STEPS_OF_TASK;
        nanos = Limits.COMPUTING_OF_TASK.toNanos();
        stepsByMethod.clear();
        tooSlow = null;
    }

    /** Another task begins, with all steps, CPU time and hangs. */
    synchronized void beginTask() {
        stepsOfTaskMax = stepsOfTask();
        refill();
        hangs = new HangCounter();
        metLimit = false;
    }

    public HangCounter hangs() {
        return hangs;
    }

    /** Whether a call is stopped early in a loop or method in which another call of this task has met a limit. */
    public boolean cutsShort() {
        return cutsShort;
    }

    /** Chooses that for the next calls. A failure counts only if it happens with the full limits. */
    public void cutShort(boolean wanted) {
        cutsShort = wanted;
    }

    /** A limit has stopped a call. */
    public void noteLimit() {
        noteInterruption();
        metLimit = true;
    }

    /** Whether a limit has stopped a call of this task. */
    public boolean hasMetLimit() {
        return metLimit;
    }

    /** Calls that each kept their own limit took so many steps in all. */
    public synchronized void spendStepsOfManyCalls(long taken) {
        steps -= taken;
        stepsEver += taken;
    }

    /** A call took so many steps. */
    public synchronized void spendSteps(long taken) {
        spendStepsOfManyCalls(taken);
        interrupted |= taken >= Limits.STEPS_OF_CALL;
        stepsOfCallMax = Math.max(stepsOfCallMax, taken);
        if (called != null) {
            stepsByMethod.merge(called, taken, Long::sum);
            if (steps < 0 && tooSlow == null) {
                stopCostliestMethod();
            }
        }
    }

    /** It may belong to another task. So it is treated as if it threw, and this task gets its steps back, once. */
    private void stopCostliestMethod() {
        stepsOfTaskMax = stepsOfTask();
        tooSlow = Collections.max(stepsByMethod.entrySet(), Map.Entry.comparingByValue())
                .getKey();
        steps += stepsByMethod.get(tooSlow);
        noteLimit();
    }

    /**
     * The next steps are those of that method, or of none if it is null.
     *
     * @throws EndlessCall if it has used up the task's steps
     */
    public synchronized void chargeTo(Method method) {
        called = method;
        if (tooSlow != null && tooSlow.equals(method)) {
            throw EndlessCall.stopped(
                    "was stopped, since that method takes the most steps, and " + whyNoStepsAreLeft());
        }
    }

    private String whyNoStepsAreLeft() {
        return tookMoreThan(String.format(Locale.ROOT, "%,d steps", Limits.STEPS_OF_TASK));
    }

    /** The most steps that were spent from one budget in this grade. Tasks that run together share one. */
    public synchronized long stepsOfTask() {
        return Math.max(stepsOfTaskMax, Limits.STEPS_OF_TASK - steps);
    }

    /** The steps of its longest call. A separate process reports a call together with the view that follows it. */
    public synchronized long stepsOfCallMax() {
        return stepsOfCallMax;
    }

    /** A process of the subject's has ended, which computed for so long. */
    public synchronized void spendComputing(long takenNanos) {
        nanos -= takenNanos;
        nanosEver += takenNanos;
    }

    /** A call was stopped, threw an error, or lost its process. That can change what later checks find. */
    public synchronized void noteInterruption() {
        interrupted = true;
    }

    /**
     * The share of one task's steps that was used over all renewals. It is 1 after an interruption, or after a third of
     * the CPU time, which is known only when the subject is closed. Less time does not show, since it varies between runs.
     */
    public synchronized double shareUsed() {
        boolean slow = nanosEver > Limits.COMPUTING_OF_TASK.toNanos() / 3;
        return interrupted || slow ? 1 : (double) stepsEver / Limits.STEPS_OF_TASK;
    }

    /** For how long its next process may compute. */
    public synchronized Duration computingLeft() {
        return Duration.ofNanos(Math.max(0, nanos));
    }

    public synchronized boolean isSpent() {
        return steps < 0 || nanos <= 0;
    }

    /** @throws EndlessCall if nothing is left */
    public synchronized void require() {
        if (steps < 0) {
            throw new EndlessCall(whyNoStepsAreLeft());
        }
        if (nanos <= 0) {
            throw new EndlessCall(whyNoComputingIsLeft());
        }
    }

    /** What the report says when the CPU time of the task is used up. */
    public synchronized String whyNoComputingIsLeft() {
        return tookMoreThan(Limits.COMPUTING_OF_TASK.toSeconds() + " s of CPU time");
    }

    /** Calls that never end use up the budget too, each as much as one call may take. */
    private String tookMoreThan(String limit) {
        return "all calls of this task together took more than " + limit + ": your class is too slow"
                + (stepsOfCallMax > Limits.STEPS_OF_CALL ? ", or some of its calls never end" : "");
    }
}
