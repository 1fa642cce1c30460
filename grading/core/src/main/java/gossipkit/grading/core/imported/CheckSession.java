package gossipkit.grading.core.imported;

import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.core.sandbox.TestHostJars;
import gossipkit.grading.core.sandbox.TestProcess;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.remote.testrunner.CheckProgress;
import gossipkit.grading.remote.testrunner.CheckRequest;
import gossipkit.grading.remote.testrunner.TestProtocol;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Lists;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs the checks of an imported lab in the sandbox processes of one submission. A process that has run hidden tests
 * never runs a visible check again: the JDK's caches could carry hidden data into the report.
 */
public final class CheckSession implements LinkedSubject.Sandbox {
    private final Supplier<TestProcess> newProcess;
    private final Path jars;
    private final Budget budget;
    private TestProcess forVisible;
    private TestProcess forHidden;
    private TaskCpuTime timeOfTask = new TaskCpuTime();
    private CheckRequest running;
    private Duration cpuTimeSoFar;
    private boolean ranEarlierTask;

    CheckSession(Supplier<TestProcess> newProcess, Path jars, Budget budget) {
        this.newProcess = newProcess;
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
            boolean mayBeOtherTasksFault = ranEarlierTask && gone.reason() == HostGone.Reason.CRASHED;
            ranEarlierTask = false;
            if (!mayBeOtherTasksFault) {
                throw gone;
            }
            // The static fields of another task may have taken up the memory.
            runWithinTask(subject, hidden, requests, listener);
        }
    }

    private void runWithinTask(
            LinkedSubject subject, boolean hidden, List<CheckRequest> requests, Consumer<CheckProgress> listener) {
        running = requests.get(0);
        boolean earnsPoints = running.limits().grading().isPresent() && !running.traced();
        TaskCpuTime time = earnsPoints ? timeOfTask : new TaskCpuTime();
        time.expect(requests, subject.classes().limitFactor());
        requests.forEach(time::requireTimeFor);
        TestProcess process = process(hidden);
        cpuTimeSoFar = process.computed();
        try {
            process.loadChecks(subject.tests(hidden));
            process.use(subject.classes());
            process.check(requests, progress -> {
                if (progress.answer().isEmpty() && progress.slowCall().isEmpty()) { // a check starts or resumes
                    charge(time, process);
                    running = requests.get(progress.index());
                    time.requireTimeFor(running);
                }
                listener.accept(progress);
            });
        } catch (TaskCpuTime.UsedUp usedUp) {
            process.close();
            throw usedUp;
        } finally {
            charge(time, process);
        }
    }

    /**
     * The test methods that JUnit and jqwik find in those classes, each as {@code package.Class#method}. Only for the
     * reference, since the process for visible checks gets the hidden tests.
     */
    public List<String> testsIn(List<Class<?>> classes, LinkedSubject subject) {
        TestProcess process = process(false);
        process.loadChecks(subject.tests(true));
        process.use(subject.classes());
        return process.ask(
                TestProtocol.LIST,
                request -> Lists.write(request, classes, (frame, type) -> frame.text(type.getName())),
                answer -> Lists.read(answer, Decoder::text));
    }

    private void charge(TaskCpuTime time, TestProcess process) {
        Duration before = cpuTimeSoFar;
        cpuTimeSoFar = process.computed();
        time.charge(running, cpuTimeSoFar.minus(before));
    }

    /** Closes the processes if a limit was hit, since a stopped call may have left threads and data behind. */
    @Override
    public void beginTask() {
        timeOfTask = new TaskCpuTime();
        ranEarlierTask = forVisible != null || forHidden != null;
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
            forVisible = newProcess.get();
        }
        return hidden ? forHidden : forVisible;
    }

    @Override
    public void close() {
        Stream.of(forVisible, forHidden).filter(Objects::nonNull).forEach(TestProcess::close);
    }
}
