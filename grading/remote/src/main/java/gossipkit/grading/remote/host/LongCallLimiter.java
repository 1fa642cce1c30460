package gossipkit.grading.remote.host;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stops a long call in an imported lab before its process is killed, which would lose the other rows of its test. Many
 * tests may reach one endless loop, so a loop that has stopped two calls of a task cuts later calls short, except in a
 * test with a timeout. A turn is the run of one test or row. A traced run repeats a test to list its calls.
 */
public final class LongCallLimiter {

    /** A poll is a call of {@link #whyStopped}. The interval is a prime, so that polls hit every site of a loop. */
    private static final int STEPS_BETWEEN_POLLS = 1_021;

    private static final int POLLS_BETWEEN_HEAP_READINGS = 64;
    private static final int REDUCED_BUDGET_DIVISOR = 16;

    /** For each loop that has stopped a call: after how many steps a later call in it counts as long. */
    private final Map<Loop, Long> reducedBudgets = new ConcurrentHashMap<>();

    private final Set<Loop> loopsStoppedTwice = ConcurrentHashMap.newKeySet();
    private Loop revisitedLoop;
    private String task;
    private boolean timed;
    private boolean traced;
    private long stepsBeforeHeapCheck;
    private long heapBytesMin;
    private long polls;
    private volatile boolean callRanAtHalfTime;
    private volatile boolean timeIsUp;
    private volatile boolean countingWasPaused;

    /** A {@link StepSite} at which a call was stopped. It applies only to calls with the same task and budget. */
    private record Loop(String task, long budget, int site) {}

    /** Starts a turn. Heap growth stops none of its calls before they have taken {@code steps} steps. */
    public void beginTurn(String ofTask, long steps, boolean isTimed, boolean isTraced) {
        task = ofTask;
        timed = isTimed;
        traced = isTraced;
        stepsBeforeHeapCheck = steps;
        timeIsUp = false;
        countingWasPaused = false;
    }

    /** Called when half of the turn's CPU time is used up. A call that begins later is not blamed for the rest. */
    public void halfTime() {
        callRanAtHalfTime = true;
    }

    public void timeUp() {
        countingWasPaused |= PausableSteps.isPaused();
        timeIsUp = true;
        PausableSteps.setPaused(false);
    }

    void beginCall() {
        revisitedLoop = null;
        heapBytesMin = Long.MAX_VALUE;
        polls = 0;
        callRanAtHalfTime = false;
    }

    /** How many steps may pass before {@link #whyStopped} is asked again. */
    int unwatchedSteps() {
        return STEPS_BETWEEN_POLLS - 1;
    }

    /**
     * The error that stops the call, if it exceeds its budget, fills the heap, runs out of time, or runs long in a loop
     * that has stopped earlier calls. Empty if the call may continue.
     */
    Optional<EndlessCall> whyStopped(int site, long taken, long budget) {
        Loop loop = new Loop(task, budget, site);
        int line = StepSite.lineOf(site);
        if (taken > budget || taken > stepsBeforeHeapCheck && fillsHeap()) {
            recordStop(loop, Math.max(stepsBeforeHeapCheck, taken / REDUCED_BUDGET_DIVISOR));
        } else if (timeIsUp && callRanAtHalfTime) {
            recordStop(loop, (countingWasPaused ? budget : taken) / REDUCED_BUDGET_DIVISOR);
        } else if (!timeIsUp) {
            // A traced run may be in a new process, and must not wait for a long timeout again.
            boolean isLong = taken > reducedBudgets.getOrDefault(loop, budget)
                    || traced && taken > Limits.STEPS_OF_LONG_CALL && budget > Limits.STEPS_OF_SLOW_CALL;
            return isLong ? stopIfKnownEndless(loop, line) : Optional.empty();
        }
        return Optional.of(EndlessCall.tooLongAt(line));
    }

    private Optional<EndlessCall> stopIfKnownEndless(Loop loop, int line) {
        revisitedLoop = loop;
        if (traced) {
            // A traced run earns no points. It only has to end with the same message as the run that it repeats.
            return Optional.of(EndlessCall.tooLongAt(line));
        }
        return loopsStoppedTwice.contains(loop) ? Optional.of(EndlessCall.cutShortAt(line)) : Optional.empty();
    }

    private void recordStop(Loop loop, long reducedBudget) {
        reducedBudgets.putIfAbsent(loop, reducedBudget);
        if (revisitedLoop != null && !timed) {
            loopsStoppedTwice.add(revisitedLoop);
        }
    }

    /** A growing buffer that has a quarter of the heap may not survive its next doubling. */
    private boolean fillsHeap() {
        if (polls++ % POLLS_BETWEEN_HEAP_READINGS != 0 || !hasHeapGrown()) {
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
