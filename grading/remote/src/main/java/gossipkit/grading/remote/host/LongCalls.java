package gossipkit.grading.remote.host;

import java.util.HashMap;
import java.util.Map;

/**
 * Stops a long call in an imported lab before it loses its process, and with it the other rows of its test. Many tests
 * may meet one endless loop, so each stop there leaves the next call a quarter of the steps.
 */
public final class LongCalls {

    private static final int STEPS_BETWEEN_LOOKS = 1_024;
    private static final int LOOKS_BETWEEN_HEAP_READINGS = 64;
    private static final int CUT = 4;
    private static final int CUT_MAX = 64;

    /** After stops in so many methods the strict limit applies, so that the grade has time left for the other tests. */
    private static final int METHODS_MAX = 3;

    private final Map<String, Allowance> byMethod = new HashMap<>();
    private Allowance known;
    private long strictSteps;
    private long heapBytesMin;
    private long looks;
    private volatile boolean ranAtHalfTime;
    private volatile boolean timeIsUp;

    /** The steps after which a call is stopped if it passes that {@link StepSite}. */
    private record Allowance(int site, long steps, long stepsMin) {}

    /** A test or a row begins. Only time can stop its calls before so many steps. */
    public void beginTurn(long steps) {
        strictSteps = steps;
        timeIsUp = false;
    }

    /** Half of the turn's CPU time is used up. A call that begins later is not to blame for the rest. */
    public void halfTime() {
        ranAtHalfTime = true;
    }

    /** The turn's CPU time is used up. */
    public void timeUp() {
        timeIsUp = true;
    }

    void beginCall() {
        known = byMethod.isEmpty() ? null : byMethod.get(SubmissionLine.calledMethod());
        heapBytesMin = Long.MAX_VALUE;
        looks = 0;
        ranAtHalfTime = false;
    }

    /** How many steps may pass before {@link #stops} is asked again. */
    int unwatchedSteps(long taken) {
        return isOverAllowance(taken) && taken < 2 * known.steps() ? 0 : STEPS_BETWEEN_LOOKS;
    }

    private boolean isOverAllowance(long taken) {
        return known != null && taken > known.steps();
    }

    boolean stops(int site, long taken, long budget) {
        if (taken > strictSteps && (budget == strictSteps || byMethod.size() >= METHODS_MAX)) {
            // The strict limit says nothing about whether the call would have ended.
            return true;
        }
        if (isOverAllowance(taken) && site == known.site()) {
            remember(site, known.steps(), known.stepsMin());
        } else if (taken > budget || taken > strictSteps && fillsHeap()) {
            remember(site, taken, strictSteps);
        } else if (timeIsUp && ranAtHalfTime) {
            remember(site, taken, Math.max(Limits.ROUNDS_OF_ENDLESS_LOOP, Math.min(strictSteps, taken / CUT_MAX)));
        } else {
            return timeIsUp;
        }
        return true;
    }

    private void remember(int site, long taken, long stepsMin) {
        byMethod.put(SubmissionLine.calledMethod(), new Allowance(site, Math.max(stepsMin, taken / CUT), stepsMin));
    }

    /** A growing buffer that has a quarter of the heap may not survive its next doubling. */
    private boolean fillsHeap() {
        if (looks++ % LOOKS_BETWEEN_HEAP_READINGS != 0 || !hasHeapGrown()) {
            return false;
        }
        System.gc();
        return hasHeapGrown();
    }

    private boolean hasHeapGrown() {
        Runtime jvm = Runtime.getRuntime();
        long used = jvm.totalMemory() - jvm.freeMemory();
        long quarter = jvm.maxMemory() / 4;
        heapBytesMin = Math.min(heapBytesMin, used);
        return used > quarter && used - heapBytesMin > quarter / 2;
    }
}
