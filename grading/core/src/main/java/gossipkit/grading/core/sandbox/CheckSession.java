package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.LinkedSubject;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.testrunner.CheckProgress;
import gossipkit.grading.remote.testrunner.CheckRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The processes of one submission. A process that has had hidden tests never runs a visible check again: the JDK's caches
 * could carry hidden data into the report.
 */
final class CheckSession implements LinkedSubject.Sandbox {
    private static final int HANGS_MAX = 3;

    private final Supplier<TestProcess> starter;
    private final Path jars;
    private final Budget budget;
    private final Map<LinkedSubject, Integer> hangsBySubject = new WeakHashMap<>();
    private TestProcess forVisible;
    private TestProcess forHidden;

    CheckSession(Supplier<TestProcess> starter, Path jars, Budget budget) {
        this.starter = starter;
        this.jars = jars;
        this.budget = budget;
    }

    @Override
    public Path resources(boolean hidden) {
        return jars.resolve(TestHostJars.resources(hidden));
    }

    @Override
    public void run(
            LinkedSubject subject, boolean hidden, List<CheckRequest> requests, Consumer<CheckProgress> listener) {
        int hangs = hangsBySubject.getOrDefault(subject, 0);
        if (hangs >= HANGS_MAX) {
            throw new HostGone(
                    HostGone.Reason.GIVEN_UP,
                    "the submission's process had already ended " + hangs + " times before this check");
        }
        TestProcess process = process(hidden);
        Duration before = process.computed();
        LongSupplier spent = () ->
                process.computed().minus(before).toNanos() / subject.classes().limitFactor();
        try {
            process.loadChecks(subject.tests(hidden));
            process.use(subject.classes());
            process.check(requests, progress -> {
                if (progress.answer().isEmpty()
                        && progress.slowCall().isEmpty()
                        && spent.getAsLong() > Limits.COMPUTING_OF_GRADE.toNanos()) {
                    process.close();
                    throw new EndlessCall(budget.whyNoComputingIsLeft());
                }
                listener.accept(progress);
            });
        } catch (HostGone gone) {
            if (gone.reason() == HostGone.Reason.TIMED_OUT) {
                hangsBySubject.put(subject, hangs + 1);
            }
            throw gone;
        } finally {
            budget.spendComputing(spent.getAsLong());
        }
    }

    /** Hidden checks come last in a grade, so they take over the warm process. */
    private TestProcess process(boolean hidden) {
        if (hidden && forHidden == null) {
            forHidden = process(false);
            forVisible = null;
        } else if (!hidden && forVisible == null) {
            forVisible = starter.get();
        }
        return hidden ? forHidden : forVisible;
    }

    @Override
    public void close() {
        Stream.of(forVisible, forHidden).filter(Objects::nonNull).forEach(TestProcess::close);
    }
}
