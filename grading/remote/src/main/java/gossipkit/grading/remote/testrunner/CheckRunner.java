package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.files.CheckFiles;
import gossipkit.grading.remote.host.DefaultZone;
import gossipkit.grading.remote.host.LongCallLimiter;
import gossipkit.grading.remote.host.Printed;
import gossipkit.grading.remote.host.jdk.MemberJvm;
import gossipkit.grading.remote.host.jdk.TestProperties;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;

/** Runs tests of one class of an imported lab on a submission, in a new class loader, in or outside the sandbox. */
public final class CheckRunner {

    private static final Map<TestName, Integer> CALL_TO_DEBUG = new ConcurrentHashMap<>();
    private static final Map<LinkedClasses, LongCallLimiter> LIMITERS =
            Collections.synchronizedMap(new WeakHashMap<>());
    private static volatile CheckRunner current;

    private final TestLoader loader;
    private final CheckTurns turns;
    private final SlowCallWatch watch;
    private int triesSinceFailure;

    private CheckRunner(
            TestLoader loader,
            LongCallLimiter longCalls,
            List<CheckRequest> requests,
            Consumer<CheckProgress> progress) {
        this.loader = loader;
        List<RunningCheck> checks = requests.stream()
                .map(request -> new RunningCheck(request, new EndingDescriber(loader)))
                .toList();
        checks.forEach(check -> Optional.ofNullable(
                        CALL_TO_DEBUG.remove(check.request().test()))
                .ifPresent(check.meter().trace()::debug));
        this.watch = new SlowCallWatch(new EndingDescriber(loader), longCalls, progress);
        this.turns = new CheckTurns(checks, Printed.install(), watch);
    }

    /** Runs the tests in JUnit's order on this thread, and then restores the streams, locale and properties. */
    public static void run(
            Map<String, byte[]> tests,
            LinkedClasses subject,
            List<CheckRequest> requests,
            ClassLoader libraries,
            Consumer<CheckProgress> progress) {
        CheckRequest request = requests.get(0);
        TestLoader loader = new TestLoader(
                tests,
                subject,
                Optional.of(request.resources())
                        .filter(folder -> !folder.isEmpty())
                        .map(Path::of),
                libraries,
                request.traced());
        Runnable restore = saveJvmState();
        LongCallLimiter longCalls = LIMITERS.computeIfAbsent(subject, first -> new LongCallLimiter());
        CheckRunner runner = new CheckRunner(loader, longCalls, requests, progress);
        try {
            subject.resetLocale();
            runner.run(request);
        } finally {
            runner.watch.close();
            if (current == runner) {
                restore.run();
                TestProperties.end();
                current = null;
            }
        }
    }

    /** Makes a debugger stop in the next run of that test, which must be traced. Calls count from 1. */
    public static void debug(TestName test, int call) {
        CALL_TO_DEBUG.put(test, call);
    }

    /** Returns an action that restores the standard streams, the locale and the context class loader. */
    static Runnable saveJvmState() {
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

    private void run(CheckRequest request) {
        // An abandoned run may never end.
        Optional.ofNullable(current).ifPresent(abandoned -> abandoned.watch.close());
        current = this;
        System.setIn(InputStream.nullInputStream());
        DefaultZone.fix();
        TestProperties.begin();
        RepeatableJdk.reset(request.seed());
        CheckFiles.reset(Optional.ofNullable(Path.of(request.resources()).getParent()), RepeatableJdk.source());
        new MemberJvm(false, () -> {}).enterAllThreads();
        Thread.currentThread().setContextClassLoader(loader);
        turns.run();
    }

    private CheckRequest request() {
        return turns.current().request();
    }

    /** Replaces {@code Subject.seed} in tests with the request's seed, so the grade's seed never gets here. */
    public static long seed() {
        return current.request().seed();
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
            SeedHook.prepare(context.attributes(), seed(), runner.request().shrinkTries() > 0);
            PropertyExecutionResult result = property.execute();
            runner.turns.current().falsifiedBy(result.falsifiedParameters().orElse(List.of()));
            return result;
        }

        @Override
        public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor executor, List<Object> sample) {
            CheckRunner runner = current;
            if (runner.triesSinceFailure > runner.request().shrinkTries()) {
                // Shrinking has used up its tries. Passing all further ones unrun ends it.
                return TryExecutionResult.satisfied();
            }
            CallMeter.nextCase();
            TryExecutionResult result = executor.execute(sample);
            if (runner.request().traced()) {
                runner.turns.current().tried(result.isFalsified(), result.throwable());
            }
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
