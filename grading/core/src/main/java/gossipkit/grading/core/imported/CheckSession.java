package gossipkit.grading.core.imported;

import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.core.sandbox.TestHostJars;
import gossipkit.grading.core.sandbox.TestProcess;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.testrunner.CheckProgress;
import gossipkit.grading.remote.testrunner.CheckRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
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
    private Duration spentInTask = Duration.ZERO;
    private Duration longestTurn = Duration.ZERO;
    private boolean servedOtherTask;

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
        try {
            runWithinTask(subject, hidden, requests, listener);
        } catch (HostGone gone) {
            boolean mayBeInnocent = servedOtherTask && gone.reason() == HostGone.Reason.CRASHED;
            servedOtherTask = false;
            if (!mayBeInnocent) {
                throw gone;
            }
            // The static fields of another task may have taken up the memory.
            runWithinTask(subject, hidden, requests, listener);
        }
    }

    private void runWithinTask(
            LinkedSubject subject, boolean hidden, List<CheckRequest> requests, Consumer<CheckProgress> listener) {
        requests.forEach(request -> longestTurn = request.limits().computing(longestTurn));
        Duration limit = CheckLimits.computingOfTask(subject.classes().limitFactor(), longestTurn);
        String spent = "the tests of this task together took more than " + limit.toSeconds() + " s of CPU time";
        boolean earnsPoints = requests.get(0).limits().grading().isPresent()
                && !requests.get(0).traced();
        Duration left = earnsPoints ? limit.minus(spentInTask) : limit;
        if (left.isNegative()) {
            throw new HostGone(HostGone.Reason.GIVEN_UP, spent);
        }
        TestProcess process = process(hidden);
        Duration before = process.computed();
        try {
            process.loadChecks(subject.tests(hidden));
            process.use(subject.classes());
            process.check(requests, progress -> {
                if (progress.answer().isEmpty()
                        && progress.slowCall().isEmpty()
                        && process.computed().minus(before).compareTo(left) > 0) {
                    process.close();
                    throw new EndlessCall(spent);
                }
                listener.accept(progress);
            });
        } finally {
            spentInTask = spentInTask.plus(process.computed().minus(before));
        }
    }

    /** A stopped call may have left threads and data behind in its process. */
    @Override
    public void beginTask() {
        spentInTask = Duration.ZERO;
        longestTurn = Duration.ZERO;
        servedOtherTask = forVisible != null || forHidden != null;
        if (budget.hasMetLimit()) {
            close();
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
