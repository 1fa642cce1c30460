package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.Coverage;
import gossipkit.grading.remote.host.DefaultZone;
import gossipkit.grading.remote.host.Printed;
import gossipkit.grading.remote.host.jdk.MemberJvm;
import gossipkit.grading.remote.testrunner.CheckAnswer.Ending;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Runs one test of an imported lab on a submission, with new classes for both. It does the same in every process. */
public final class CheckRunner implements TestExecutionListener {

    private static volatile CheckRunner current;

    private final CheckRequest request;
    private final TestLoader loader;
    private final CallMeter meter;
    private int unfinished;
    private boolean passed;
    private boolean skipped;
    private Throwable failure;
    private String testCase = "";
    private String testLine = "";
    private List<Object> sample = List.of();
    private int triesSinceFailure;

    private CheckRunner(Map<String, byte[]> tests, LinkedClasses subject, CheckRequest request) {
        this.request = request;
        this.loader = new TestLoader(
                tests,
                subject,
                Optional.of(request.resources())
                        .filter(folder -> !folder.isEmpty())
                        .map(Path::of));
        this.meter = CallMeter.begin(request.limits());
    }

    /** Runs the test on this thread, and then restores the standard streams and the locale. */
    public static CheckAnswer run(Map<String, byte[]> tests, LinkedClasses subject, CheckRequest request) {
        CheckRunner runner = new CheckRunner(tests, subject, request);
        Runnable restore = saveJvmState();
        try {
            return runner.run();
        } finally {
            if (runner.meter.isCurrent()) {
                restore.run();
                current = null;
            }
        }
    }

    private static Runnable saveJvmState() {
        InputStream in = System.in;
        PrintStream out = System.out;
        PrintStream err = System.err;
        Locale locale = Locale.getDefault();
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        return () -> {
            System.setIn(in);
            System.setOut(out);
            System.setErr(err);
            Locale.setDefault(locale);
            Thread.currentThread().setContextClassLoader(context);
            Thread.interrupted();
        };
    }

    private CheckAnswer run() {
        current = this;
        Printed printed = Printed.install();
        System.setIn(InputStream.nullInputStream());
        Locale.setDefault(Locale.ENGLISH);
        DefaultZone.fix();
        RepeatableJdk.reset(request.seed());
        new MemberJvm(false, () -> {}).enter();
        Thread.currentThread().setContextClassLoader(loader);
        Coverage.beginCall();
        try {
            request.test().execute(this);
        } catch (Throwable pastTheEngine) {
            fail(pastTheEngine, "");
        }
        if (!meter.isCurrent()) {
            throw new IllegalStateException("this run was abandoned");
        }
        Coverage.endCall();
        return new CheckAnswer(
                ending(), meter.end(), printed.takeRecent(), Coverage.take().toByteArray());
    }

    private Ending ending() {
        Endings endings = new Endings(loader);
        Optional<Throwable> stop = meter.stopped();
        if (stop.isPresent()) {
            return endings.of(stop.get(), meter.testLine(), testCase, List.of());
        }
        if (failure != null) {
            return endings.of(failure, testLine, testCase, sample);
        }
        return Ending.of(passed && !skipped && unfinished == 0 ? Kind.PASSED : Kind.SKIPPED, "", "");
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        unfinished++;
        CallMeter.nextCase();
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        skipped = true;
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        boolean isOneOfMany =
                test.getUniqueIdObject().getLastSegment().getValue().matches("(?s)#.*|\\w+\\[.*");
        switch (result.getStatus()) {
            case SUCCESSFUL -> passed |= test.isTest();
            case ABORTED -> skipped = true;
            case FAILED ->
                fail(result.getThrowable().orElseGet(AssertionError::new), isOneOfMany ? test.getDisplayName() : "");
        }
        unfinished--;
    }

    private void fail(Throwable thrown, String inCase) {
        if (failure == null) {
            failure = thrown;
            testCase = inCase;
            testLine = meter.testLine();
        }
    }

    /** Replaces {@code Subject.seed} in tests: the seed of the grade stays out of the submission's process. */
    public static long seed() {
        return current.request.seed();
    }

    /** Replaces {@code Subject.seedFor} in tests. */
    public static long seedFor(String purpose) {
        return new SplittableRandom(seed() + purpose.hashCode()).nextLong();
    }

    /** Seeds the properties of jqwik, and limits their shrinking by tries instead of seconds. */
    public static final class JqwikHook implements AroundPropertyHook, AroundTryHook {
        @Override
        public boolean appliesTo(Optional<AnnotatedElement> element) {
            return current != null && Thread.currentThread().getContextClassLoader() == current.loader;
        }

        @Override
        public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
            CheckRunner runner = current;
            if (context.attributes().seed().isEmpty()) {
                context.attributes().setSeed(Long.toString(seed()));
            }
            context.attributes()
                    .setShrinking(runner.request.shrinkTries() > 0 ? ShrinkingMode.FULL : ShrinkingMode.OFF);
            PropertyExecutionResult result = property.execute();
            runner.sample = result.falsifiedParameters().orElse(List.of());
            return result;
        }

        @Override
        public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor executor, List<Object> sample) {
            CheckRunner runner = current;
            if (runner.triesSinceFailure > runner.request.shrinkTries()) {
                return TryExecutionResult.satisfied();
            }
            CallMeter.nextCase();
            TryExecutionResult result = executor.execute(sample);
            if (result.isFalsified() || runner.triesSinceFailure > 0) {
                runner.triesSinceFailure++;
            }
            return result;
        }

        @Override
        public PropagationMode propagateTo() {
            return PropagationMode.ALL_DESCENDANTS;
        }
    }
}
