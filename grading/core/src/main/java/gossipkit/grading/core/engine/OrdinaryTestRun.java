package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.lab.CheckDependencies;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.linking.Instrumentation;
import gossipkit.grading.core.result.SampleJson;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.testrunner.ClassTemplates;
import gossipkit.grading.remote.testrunner.LinkedClasses;
import gossipkit.grading.remote.testrunner.RepeatableJdk;
import gossipkit.grading.remote.testrunner.SeedHook;
import gossipkit.grading.remote.testrunner.TestLoader;
import gossipkit.tests.CallingCheck;
import gossipkit.tests.RunState;
import gossipkit.tests.Subject;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.engine.SourceOfRandomness;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Runs one ordinary test through its own engine, JUnit Jupiter or jqwik, with its fixtures and all its arguments, and
 * diagnoses its failure. A test is "ordinary" if the grader cannot call its method directly: see {@link
 * CheckInfo#isPlain}. A "try" is one execution of a property with one set of arguments (a sample).
 */
public final class OrdinaryTestRun implements TestExecutionListener {

    private static final Map<Class<?>, Map<String, byte[]>> CLASSES_BY_TEST = new HashMap<>();
    /** Describes a failure without calls of its own, such as that of a coverage check. */
    private static final String OUTSIDE_TRIES = "outside the tries, of which the first is shown";

    private static volatile OrdinaryTestRun current;

    private final CheckInfo check;
    private final int shrinkTriesMax;
    private final RunRecorder recorder;
    private TestLoader loader;
    private Binding binding;
    private final Stopwatch stopwatch = new Stopwatch();
    private final long callsBefore = GuardedObject.calls();

    private long callsBeforeTry = callsBefore;
    private int triesSinceFailure;
    private long callsAtFailure;
    private Optional<String> onlySample = Optional.empty();
    /** Whether a limit or an error has ended a try. A jqwik hook cannot turn such a failure into a success. */
    private boolean stopped;

    /** Set for a second run, if the first freed the subject's objects while the test still needed them. */
    private boolean keepsObjects;

    private boolean hasCostlyFailure;
    private boolean passed;
    private Optional<String> whySkipped = Optional.empty();
    private TestPlan plan;
    private Diagnosis failure;
    private Optional<Replay.Ran> shown = Optional.empty();

    /** {@code shrinkTriesMax} limits the search for a smaller failing sample. A null recorder records nothing. */
    OrdinaryTestRun(CheckInfo check, int shrinkTriesMax, RunRecorder recorder) {
        this.check = check;
        this.shrinkTriesMax = shrinkTriesMax;
        this.recorder = recorder;
    }

    /** Lets the property make one try, with the arguments that a token holds as JSON. */
    void tryOnly(String sample) {
        onlySample = Optional.of(sample);
    }

    static Optional<OrdinaryTestRun> current() {
        return Optional.ofNullable(current);
    }

    /** Runs the test, and returns why it did not pass; empty if it passed. */
    Optional<Diagnosis> on(LoadedSubject subject, long seed, KillSwitch killSwitch) throws TimedOut {
        return RunKind.of(check.lab()).run(this, subject, seed, killSwitch);
    }

    public CheckInfo check() {
        return check;
    }

    public int shrinkTriesMax() {
        return shrinkTriesMax;
    }

    Optional<Diagnosis> inGrader(LoadedSubject subject, long seed, KillSwitch killSwitch) throws TimedOut {
        loader = new TestLoader(
                CLASSES_BY_TEST.computeIfAbsent(check.type(), OrdinaryTestRun::untimedPackageOf),
                LinkedClasses.NONE,
                Optional.empty());
        subject.prepareFor(check.hidden());
        subject.budget().cutShort(false);
        binding = Binding.bind(subject, seed, recorder);
        RepeatableJdk.reset(Subject.seedFor(check.id()));
        current = this;
        try {
            killSwitch.watch(() -> stopwatch.timed(() -> CallingCheck.runIn(check.type(), this::launch)), stopwatch);
        } finally {
            current = null;
        }
        subject.endRun();
        if (binding.objects().freedTooEarly()) {
            OrdinaryTestRun again = new OrdinaryTestRun(check, shrinkTriesMax, recorder);
            again.keepsObjects = true;
            Optional<Diagnosis> found = again.inGrader(subject, seed, killSwitch);
            shown = again.shown;
            return found;
        }
        binding.requireNoFault();
        return Optional.ofNullable(failure)
                .or(() -> passed && whySkipped.isEmpty()
                        ? Optional.empty()
                        : Optional.of(TestFailure.skipped(whySkipped.orElse(""), "")));
    }

    private static Map<String, byte[]> untimedPackageOf(Class<?> test) {
        try {
            // Classes of two loaders cannot share package-private members, so the lab's harness is loaded anew too.
            Map<String, byte[]> classes =
                    CheckDependencies.usedBy(CodeSources.packageOf(test).keySet(), test);
            classes.replaceAll((name, bytes) -> Instrumentation.untimed(bytes));
            return classes;
        } catch (IOException e) {
            throw new GraderFault(test + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The record of the smallest try that failed, or else of the first. */
    Optional<Replay.Ran> shown() {
        return shown;
    }

    private boolean launch() {
        // Arbitrary.sample() draws from this generator outside a try, as in a lifecycle method.
        SourceOfRandomness.create(Long.toString(Subject.seedFor(check.id())));
        Thread worker = Thread.currentThread();
        ClassLoader before = worker.getContextClassLoader();
        // The engines load test classes and their own services through the context class loader.
        worker.setContextClassLoader(loader);
        try {
            check.testName().execute(this);
        } catch (RuntimeException | Error pastTheEngine) {
            recordEnd(pastTheEngine, "");
        } finally {
            worker.setContextClassLoader(before);
        }
        return true;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        whySkipped = whySkipped.or(() -> Optional.of(reason));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (onlySample.isPresent() && passed) {
            // A condition on all tries together, such as a coverage check, does not apply to a single try.
            return;
        }
        boolean aborted = result.getStatus() == TestExecutionResult.Status.ABORTED;
        if (aborted && whySkipped.isEmpty()) {
            whySkipped =
                    Optional.of(result.getThrowable().map(Throwable::getMessage).orElse(""));
        }
        passed |= test.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL;
        if (test.isTest() && passed && check.isOfJqwik() && !stopped) {
            // A hook has turned the failure of a try into success.
            failure = null;
        }
        if (failure == null) {
            recordEnd(aborted ? null : result.getThrowable().orElse(null), occasionOf(test));
        }
    }

    private String occasionOf(TestIdentifier test) {
        String testCase = ClassTemplates.caseOf(test, plan);
        if (test.isTest() && !testCase.isEmpty()) {
            return "in the case " + testCase.replaceAll("=(?=, |$)", "=\"\"");
        }
        return check.isOfJqwik() && shown.isPresent() && GuardedObject.calls() == callsBeforeTry ? OUTSIDE_TRIES : "";
    }

    /** Sets the seed and the shrinking of a property that is about to run. A seed that it declares is kept. */
    void prepare(PropertyAttributes attributes) {
        boolean shrinks = shrinkTriesMax > 0 && onlySample.isEmpty();
        SeedHook.prepare(attributes, Subject.seedFor(check.id()), shrinks);
    }

    /** Runs one try of a property. Skips the try if the limits on shrinking are reached. */
    TryExecutionResult tryOnce(Method property, TryExecutor executor, List<Object> sample) {
        if (failure == null ? onlySample.isPresent() && passed : !mayShrinkOnceMore()) {
            return TryExecutionResult.satisfied();
        }
        TryExecutionResult result;
        Counterexample counterexample = new Counterexample(check, List.of());
        try {
            List<Object> arguments =
                    onlySample.map(json -> SampleJson.read(json, property)).orElse(sample);
            counterexample = recorder == null ? counterexample : new Counterexample(check, arguments);
            result = executor.execute(arguments);

        } catch (Throwable thrown) {
            result = TryExecutionResult.falsified(thrown);
        }
        Throwable thrown = result.isFalsified()
                ? result.throwable().orElseGet(() -> new AssertionError("the property is false"))
                : null;
        Optional<Diagnosis> found = recordEnd(thrown, "");
        passed |= onlySample.isPresent() && found.isEmpty();
        if (failure == null && check.isMarkedProperty() && !keepsObjects) {
            binding.objects().endTry();
        }
        if (found.isEmpty()) {
            return result;
        }
        if (found.get() != failure) {
            // Shrinking must not drift to another mistake.
            return TryExecutionResult.satisfied();
        }
        failure = counterexample.addTo(failure);
        // A hook may ask what was thrown.
        return stopped ? DiagnosedTry.falsified(failure) : result;
    }

    /** Whether the class is in the check's package. A failure is located there, and not in the shared harness. */
    private boolean isBesideCheck(String className) {
        return ClassFiles.packageName(className).equals(check.type().getPackageName());
    }

    private boolean mayShrinkOnceMore() {
        return !hasCostlyFailure
                && GuardedObject.calls() - callsAtFailure < CheckRun.SHRINK_CALLS_MAX
                && triesSinceFailure++ < shrinkTriesMax;
    }

    /** Diagnoses and records the end of a try, a test or a fixture. {@code thrown} is null if it has not failed. */
    private Optional<Diagnosis> recordEnd(Throwable thrown, String occasion) {
        stopwatch.lap();
        int calls = (int) (GuardedObject.calls() - callsBeforeTry);
        Optional<Throwable> stop = RunState.current().takeStop().filter(error -> failsTry(error, thrown));
        Optional<Diagnosis> found = stop.map(Diagnosis::of)
                .or(() -> Optional.ofNullable(thrown)
                        .map(one -> TestFailure.of(
                                one, check, occasion, this::isBesideCheck, GuardedObject.calls() > callsBefore)))
                .map(diagnosis -> diagnosis.after(calls));
        hasCostlyFailure |= found.filter(Diagnosis::isCostly).isPresent();
        stopped |= stop.isPresent() || hasCostlyFailure || thrown instanceof VirtualMachineError;
        boolean isReportedFailure = found.filter(one -> failure == null || failure.isSameMistake(one))
                .isPresent();
        callsAtFailure = failure == null ? GuardedObject.calls() : callsAtFailure;
        failure = isReportedFailure ? found.get() : failure;
        if (recorder != null) {
            if (isReportedFailure && !occasion.equals(OUTSIDE_TRIES) || shown.isEmpty()) {
                shown = Optional.of(Replay.Ran.of(found, recorder));
            }
            recorder.restart();
        }
        callsBeforeTry = GuardedObject.calls();
        return found;
    }

    /**
     * Whether {@code stop}, an error or a TODO of the subject, fails the try even if the test caught it. A property
     * with {@code @Check} decides this itself, since its harness may tolerate those of a later task. The exception is a
     * property whose result an {@code @AfterTry} method has replaced.
     */
    private boolean failsTry(Throwable stop, Throwable thrown) {
        if (!check.isMarkedProperty()) {
            return thrown != null || !(stop instanceof UnsupportedOperationException);
        }
        return thrown != null && (TestFailure.isFromAfterTry(thrown) || TestFailure.isCaughtTodo(stop, thrown, check));
    }
}
