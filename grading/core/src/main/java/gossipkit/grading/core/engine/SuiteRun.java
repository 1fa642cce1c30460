package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.submission.Hangs;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.testrunner.Engines;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.discovery.MethodSelector;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * The suite that is running now. jqwik makes its hooks itself, so this is where they find what they work for; it is one
 * at a time in a JVM, as jqwik is.
 */
final class SuiteRun implements TestExecutionListener {

    private static volatile SuiteRun current;

    private final SuiteSettings settings;
    private final Progress progress;
    private final LoadedSubject subject;
    private final CallSample calls;
    private final Map<Method, CheckRun> runs = new LinkedHashMap<>();
    private final Set<Method> successful = ConcurrentHashMap.newKeySet();
    private volatile CheckRun underWay;
    private Stopwatch stopwatch;
    private int done;

    SuiteRun(
            List<CheckInfo> checks,
            SuiteSettings settings,
            Progress progress,
            LoadedSubject subject,
            CallSample calls) {
        this.calls = calls;
        this.subject = subject;
        this.settings = settings;
        this.progress = progress;
        checks.forEach(check -> runs.put(check.method(), new CheckRun(check, settings)));
    }

    /** A check that hangs takes its thread, and jqwik on it, out of use: the others go on in a new launch. */
    void runAll(KillSwitch killSwitch, Hangs hangs) {
        for (boolean over = runs.isEmpty(); !over; ) {
            current = this;
            stopwatch = new Stopwatch();
            try {
                over = killSwitch.watch(() -> launch(hangs), stopwatch);
            } catch (TimedOut e) {
                subject.abandonRun();
                underWay.hung(e);
                oneMoreDone();
                hangs.add(underWay.check().item().id());
            } finally {
                current = null;
            }
        }
    }

    private boolean launch(Hangs hangs) {
        List<MethodSelector> rest = runs.values().stream()
                .filter(run -> !run.isOver())
                .map(CheckRun::check)
                .filter(check -> hangs.whyGivenUp(check.item().id()).isEmpty())
                .map(check -> DiscoverySelectors.selectMethod(check.type(), check.method()))
                .toList();
        Engines.SHARED.execute("jqwik", rest, this);
        return true;
    }

    /** Runs one check, and keeps its result with the smallest sample that fails. */
    PropertyExecutionResult execute(PropertyLifecycleContext context, PropertyExecutor property) {
        context.attributes().setShrinking(settings.shrinkTriesMax() > 0 ? ShrinkingMode.FULL : ShrinkingMode.OFF);
        PropertyExecutionResult result = property.execute();
        CheckRun run = runs.get(context.targetMethod());
        run.ended(result);
        run.failure().ifPresent(first -> progress.tested(first.resultOf(run.check())));
        oneMoreDone();
        return result;
    }

    TryExecutionResult tryOnce(Method method, TryExecutor executor, List<Object> sample) {
        CheckRun check = runs.get(method);
        underWay = check;
        subject.enter(check.check());
        // Tries after a failure only shrink it, and how many there are depends on the settings.
        calls.beginTry(check.check(), check.failure().isEmpty());
        TryExecutionResult result = check.tryOnce(stopwatch, executor, sample);
        calls.endTry();
        subject.endRun();
        return result;
    }

    /** Empty unless a suite of the grader runs that check: in any other use of the checks the hooks do nothing. */
    static Optional<SuiteRun> running(Method check) {
        return Optional.ofNullable(current).filter(suite -> suite.runs.containsKey(check));
    }

    CheckRun runOf(CheckInfo check) {
        return runs.get(check.method());
    }

    List<Sample> passed() {
        return runs.values().stream().flatMap(run -> run.passed().stream()).toList();
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.SUCCESSFUL
                && test.getSource().orElse(null) instanceof MethodSource source) {
            successful.add(source.getJavaMethod());
        }
    }

    /** Whether the engine has reported a success: not for a check that is skipped, aborted or never reported. */
    boolean wasSuccessful(CheckInfo check) {
        return successful.contains(check.method());
    }

    private void oneMoreDone() {
        progress.ended(++done, runs.size());
    }
}
