package gossipkit.grading.core.imported;

import gossipkit.grading.core.sandbox.TestHostJars;
import gossipkit.grading.core.sandbox.TestProcess;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.testrunner.CheckProgress;
import gossipkit.grading.remote.testrunner.CheckRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The processes of one submission. A process that has had hidden tests never runs a visible check again: the JDK's caches
 * could carry hidden data into the report.
 */
final class CheckSession implements LinkedSubject.Sandbox {
    private final Supplier<TestProcess> starter;
    private final Path jars;
    private final Budget budget;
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
                        && spent.getAsLong() > Limits.COMPUTING_OF_TASK.toNanos()) {
                    process.close();
                    throw new EndlessCall(budget.whyNoComputingIsLeft());
                }
                listener.accept(progress);
            });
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
