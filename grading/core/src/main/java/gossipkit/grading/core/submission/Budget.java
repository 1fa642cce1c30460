package gossipkit.grading.core.submission;

import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.Limits;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * What a subject may still use up in the grade under way. Its base and its bonus share it: whoever stays inside the
 * limit of each call can be too slow all the same.
 */
public final class Budget {

    private long steps;
    private long stepsOfCallMax;
    private long stepsOfGradeMax;
    private long nanos;
    private long stepsEver;
    private long nanosEver;
    private boolean interrupted;

    /** A whole one. */
    public Budget() {
        renew();
    }

    /** Another grade begins. */
    public synchronized void renew() {
        steps = Limits.STEPS_OF_GRADE;
        stepsOfCallMax = 0;
        stepsOfGradeMax = 0;
        nanos = Limits.COMPUTING_OF_GRADE.toNanos();
    }

    /** Runs checks that get all the steps of a grade for themselves. They share the CPU time with the others. */
    public <T> T withOwnSteps(Supplier<T> checks) {
        long left = replaceSteps(Limits.STEPS_OF_GRADE);
        try {
            return checks.get();
        } finally {
            replaceSteps(left);
        }
    }

    private synchronized long replaceSteps(long left) {
        long before = steps;
        stepsOfGradeMax = stepsOfGrade();
        steps = left;
        return before;
    }

    /** A call took so many steps. */
    public synchronized void spendSteps(long taken) {
        spendSteps(taken, taken);
    }

    /** Several calls took so many steps, in all and in the longest one. */
    public synchronized void spendSteps(long taken, long ofLongestCall) {
        steps -= taken;
        stepsEver += taken;
        interrupted |= ofLongestCall >= Limits.STEPS_OF_CALL;
        stepsOfCallMax = Math.max(stepsOfCallMax, ofLongestCall);
    }

    /** The steps of all calls of this grade so far, or those of checks with their own steps if these took more. */
    public synchronized long stepsOfGrade() {
        return Math.max(stepsOfGradeMax, Limits.STEPS_OF_GRADE - steps);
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
     * The share of one grade's steps that was used over all renewals. It is 1 after an interruption, or after a third of
     * the CPU time, which is known only when the subject is closed. Less time does not show, since it varies between runs.
     */
    public synchronized double shareUsed() {
        boolean slow = nanosEver > Limits.COMPUTING_OF_GRADE.toNanos() / 3;
        return interrupted || slow ? 1 : (double) stepsEver / Limits.STEPS_OF_GRADE;
    }

    /** For how long its next process may compute. */
    public synchronized Duration computingLeft() {
        return Duration.ofNanos(Math.max(0, nanos));
    }

    /** @throws EndlessCall if nothing is left */
    public synchronized void require() {
        if (steps < 0) {
            throw new EndlessCall(tookMoreThan(String.format(Locale.ROOT, "%,d steps", Limits.STEPS_OF_GRADE)));
        }
        if (nanos <= 0) {
            throw new EndlessCall(whyNoComputingIsLeft());
        }
    }

    /** What the report says when the CPU time of the grade is used up. */
    public synchronized String whyNoComputingIsLeft() {
        return tookMoreThan(Limits.COMPUTING_OF_GRADE.toSeconds() + " s of CPU time");
    }

    /** Calls that never end use up the budget too, each as much as one call may take. */
    private String tookMoreThan(String limit) {
        return "all calls together took more than " + limit + ": your class is too slow"
                + (stepsOfCallMax > Limits.STEPS_OF_CALL ? ", or some of its calls never end" : "");
    }
}
