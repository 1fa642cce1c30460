package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.AbandonableThread;
import gossipkit.grading.remote.host.LongCallLimiter;
import gossipkit.grading.remote.host.Steps;
import gossipkit.grading.remote.testrunner.CheckProgress.SlowCall;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.Consumer;

/**
 * Watches a running check from a timer thread. It enforces CPU limits, and tells the grader where a slow check spends
 * its time, since a killed process cannot be asked. It reports the most frequent stack sample, not the last one.
 */
final class SlowCallWatch extends TimerTask implements Consumer<CheckProgress> {
    private static final Timer TIMER = new Timer("slow calls", true);
    private static final int PERIOD_MILLIS = 100;
    private static final int PERIODS_BEFORE_SAMPLING = 10;

    /** A call is asked to stop this long before the grader would kill its process. */
    private static final int MARGIN_MILLIS = 500;

    /** After a timeout, the running call gets this many periods to end. The report names it only if it does not. */
    private static final int GRACE_PERIODS = 3;

    private final LongCallLimiter longCalls;
    private final Thread testThread = Thread.currentThread();
    private final Map<SlowCall, Integer> samples = new HashMap<>();
    private final EndingDescriber endings;
    private Consumer<CheckProgress> listener;
    private SlowCall reported;
    private int checkIndex;
    private int periods;
    private long cpuMillisMax;
    private long cpuMillisBefore;
    private boolean pastHalfTime;

    SlowCallWatch(EndingDescriber endings, LongCallLimiter longCalls, Consumer<CheckProgress> listener) {
        this.longCalls = longCalls;
        this.endings = endings;
        this.listener = listener;
        TIMER.schedule(this, PERIOD_MILLIS, PERIOD_MILLIS);
    }

    @Override
    public synchronized void accept(CheckProgress progress) {
        checkIndex = progress.index();
        periods = 0;
        cpuMillisMax = 0;
        samples.clear();
        reported = null;
        listener.accept(progress);
    }

    /** Applies CPU limits to the turn (see {@link CheckTurns}) that has just begun. Otherwise a turn has none. */
    synchronized void limitTurn(CallLimits.Grading limits, boolean traced) {
        periods = 0;
        pastHalfTime = false;
        cpuMillisMax = limits.cpuMillis() - MARGIN_MILLIS;
        longCalls.beginTurn(limits.task(), limits.stepsOfFreeHeap(), limits.timed(), traced);
        Steps.judgeBy(longCalls);
    }

    private void enforceCpuLimit(Duration cpu, Optional<TimedScope> scope) {
        if (periods == 0) {
            cpuMillisBefore = cpu.toMillis();
        }
        long used = cpu.toMillis() - cpuMillisBefore;
        if (used > cpuMillisMax) {
            scope.ifPresent(TimedScope::expire);
            longCalls.timeUp();
        } else if (used > cpuMillisMax / 2 && !pastHalfTime) {
            pastHalfTime = true;
            longCalls.halfTime();
        }
    }

    private void enforceTimeout(TimedScope scope) {
        if (scope.samplesOverdue() == 1) {
            reported = null;
            listener.accept(new CheckProgress(checkIndex, Optional.empty(), Optional.of(SlowCall.OVERDUE)));
        } else if (scope.samplesOverdue() > GRACE_PERIODS) {
            longCalls.timeUp();
            Steps.askJudgeSoon();
        } else if (scope.isHalfUsed() && !pastHalfTime) {
            pastHalfTime = true;
            longCalls.halfTime();
        }
    }

    /** Whether the test waits for time to pass. A wait for a thread that computes is longer on a loaded machine. */
    private boolean isOnlyWaiting() {
        return testThread.getState() == Thread.State.TIMED_WAITING
                && Thread.getAllStackTraces().entrySet().stream()
                        .noneMatch(thread -> computes(thread.getKey(), thread.getValue()));
    }

    /** The JVM's own threads count as runnable while they wait in native code. */
    private static boolean computes(Thread thread, StackTraceElement[] stack) {
        return thread != Thread.currentThread()
                && thread.getState() == Thread.State.RUNNABLE
                && stack.length > 0
                && !stack[0].isNativeMethod();
    }

    @Override
    public synchronized void run() {
        if (cpuMillisMax > 0) {
            Optional<TimedScope> scope = CallMeter.sample(
                    () -> ManagementFactory.getThreadMXBean().getThreadCpuTime(testThread.threadId()),
                    () -> endings.runsAsInPlainJava(testThread.getStackTrace()));
            if (scope.isPresent() && isOnlyWaiting()) {
                scope.get().chargeWait(PERIOD_MILLIS);
            }
            scope.ifPresent(this::enforceTimeout);
            ProcessHandle.current()
                    .info()
                    .totalCpuDuration()
                    .map(all -> all.minusNanos(AbandonableThread.computedByAbandoned()))
                    .ifPresent(cpu -> enforceCpuLimit(cpu, scope));
        }
        if (++periods > PERIODS_BEFORE_SAMPLING) {
            SlowCall seen = endings.callIn(testThread.getStackTrace());
            if (samples.merge(seen, 1, Integer::sum) > samples.getOrDefault(reported, 0)) {
                reported = seen;
                listener.accept(new CheckProgress(checkIndex, Optional.empty(), Optional.of(seen)));
            }
        }
    }

    /** After this, not even a sample that is already due reaches the listener. */
    synchronized void close() {
        listener = late -> {};
        cpuMillisMax = 0;
        cancel();
    }
}
