package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.Printed;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Splits one JUnit execution into turns, in each of which one check is charged for steps, time and output. A turn
 * begins when the previous test has finished, because JUnit creates a test's instance before it reports the start. So
 * the first check pays for the set-up of the class, and the last one for its clean-up.
 */
final class CheckTurns implements PostDiscoveryFilter, TestExecutionListener {
    private final List<RunningCheck> checks;
    private final Printed printed;
    private final SlowCallWatch watch;

    /**
     * The test methods that have not finished, in JUnit's order. Empty if a check runs alone. A method of a class
     * template is pending until the template ends, and once more in each invocation.
     */
    private final Map<UniqueId, RunningCheck> pending = new LinkedHashMap<>();

    private final Set<RunningCheck> discovered = new HashSet<>();
    private final Set<UniqueId> unfinishedIds = new HashSet<>();
    private volatile RunningCheck current;
    private TestPlan plan;
    private boolean cancelled;

    CheckTurns(List<RunningCheck> checks, Printed printed, SlowCallWatch watch) {
        this.checks = checks;
        this.printed = printed;
        this.watch = watch;
    }

    RunningCheck current() {
        return current;
    }

    /** Runs the checks. A check that JUnit does not reach as a part of its class gets no answer. */
    void run() {
        begin(checks.get(0));
        TestName first = current.request().test();
        try {
            if (checks.size() == 1) {
                discovered.add(current);
                first.execute(this);
            } else {
                first.executeClass(this, this);
            }
        } catch (Throwable uncaughtByJunit) {
            current.fail(uncaughtByJunit, "");
        }
        if (!unfinishedIds.isEmpty() || pending.containsValue(current)) {
            current.skip("");
        }
        endTurn();
        sendAnswer();
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        Optional<RunningCheck> check =
                checks.stream().filter(one -> one.request().test().names(test)).findFirst();
        check.ifPresent(one -> pending.put(test.getUniqueId(), one));
        check.ifPresent(discovered::add);
        return FilterResult.includedIf(check.isPresent());
    }

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
        pending.values().stream().findFirst().ifPresent(this::switchTurnTo);
    }

    @Override
    public void dynamicTestRegistered(TestIdentifier row) {
        // The calls so far only made the arguments of the rows, so they belong to no row's trace.
        current.meter().trace().endCase(false);
        UniqueId id = row.getUniqueIdObject();
        if (ClassTemplates.isInvocation(id)) {
            for (UniqueId method : pendingIn(id.removeLastSegment())) {
                pending.put(ClassTemplates.inInvocation(method, id), pending.get(method));
            }
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        leaveIfCancelled();
        unfinishedIds.add(test.getUniqueIdObject());
        switchTurnTo(pending.getOrDefault(test.getUniqueIdObject(), current));
        if (test.isTest() && current.hasEndedTimedRow()) {
            // Under JUnit, each row has the whole timeout.
            announce(current);
            limitTime();
        }
        CallMeter.nextCase();
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        leaveIfCancelled();
        deliverResult(test, check -> check.skip(reason.isBlank() ? "it is disabled" : reason));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        UniqueId id = test.getUniqueIdObject();
        String testCase = ClassTemplates.caseOf(test, plan);
        boolean failed = result.getStatus() == TestExecutionResult.Status.FAILED;
        if (!cancelled && (failed && mayCancelAfter(test) || isCutOffInTemplate(id))) {
            current.finished(test, testCase, result);
            cancelled = true;
        }
        leaveIfCancelled();
        if (unfinishedIds.removeIf(inner -> inner.hasPrefix(id) && !inner.equals(id))) {
            current.skip("");
        }
        deliverResult(test, check -> check.finished(test, testCase, result));
        unfinishedIds.remove(id);
        if (test.isTest() && current.needsNewTurn()) {
            endTurn();
            begin(current);
        }
    }

    /** Cancelling skips the clean-up of the class, which may have to end threads. */
    private boolean mayCancelAfter(TestIdentifier test) {
        return current.request().endsRun()
                && test.isTest()
                && (checks.size() == 1 || pending.keySet().stream().anyMatch(test.getUniqueIdObject()::hasPrefix))
                && current.meter().stopped().isEmpty()
                && TestThreads.others().isEmpty();
    }

    /** Such a test would also stop the set-up of the next invocation, so the class must run again without it. */
    private boolean isCutOffInTemplate(UniqueId id) {
        return current.isStoppedForGood()
                && !ClassTemplates.asDiscovered(id).equals(id)
                && pending.keySet().stream().anyMatch(id::hasPrefix);
    }

    /**
     * JUnit swallows all that a listener throws, except for this error. Its {@code CancellationToken} would not do: jqwik
     * ignores that, and Jupiter still makes the arguments of all remaining rows.
     */
    private void leaveIfCancelled() {
        if (cancelled) {
            throw new OutOfMemoryError("the run is cancelled");
        }
    }

    /** If the set-up of a class fails, JUnit says nothing of its tests. They all get the result of the class. */
    private void deliverResult(TestIdentifier test, Consumer<RunningCheck> result) {
        UniqueId id = test.getUniqueIdObject();
        List<UniqueId> methods = pendingIn(id);
        boolean isRow = pending.keySet().stream().anyMatch(id::hasPrefix);
        // Some runners of JUnit 4 ignore the filter, and run tests that are no checks.
        if (methods.isEmpty() && (checks.size() == 1 || isRow || test.isContainer())) {
            result.accept(current);
        }
        for (UniqueId method : methods) {
            switchTurnTo(pending.get(method));
            result.accept(pending.remove(method));
        }
        test.getParentIdObject()
                .flatMap(parent -> pendingIn(parent).stream().findFirst())
                .map(pending::get)
                .ifPresent(this::switchTurnTo);
    }

    private List<UniqueId> pendingIn(UniqueId container) {
        return pending.keySet().stream().filter(id -> id.hasPrefix(container)).toList();
    }

    private void switchTurnTo(RunningCheck next) {
        if (next != current) {
            endTurn();
            if (!pending.containsValue(current)) {
                sendAnswer();
            }
            begin(next);
        }
    }

    private void begin(RunningCheck next) {
        announce(next);
        current = next;
        current.beginTurn();
        limitTime();
    }

    private void announce(RunningCheck next) {
        watch.accept(new CheckProgress(checks.indexOf(next), Optional.empty()));
    }

    private void limitTime() {
        CheckRequest request = current.request();
        request.limits().grading().ifPresent(limits -> watch.limitTurn(limits, request.traced()));
    }

    private void endTurn() {
        if (!current.meter().isCurrent()) {
            throw new IllegalStateException("this run was abandoned");
        }
        current.endTurn(printed.takeRecent());
    }

    private void sendAnswer() {
        if (discovered.contains(current)) {
            watch.accept(new CheckProgress(checks.indexOf(current), Optional.of(current.answer())));
        }
    }
}
