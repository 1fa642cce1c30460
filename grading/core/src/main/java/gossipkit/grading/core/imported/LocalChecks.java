package gossipkit.grading.core.imported;

import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.Stopwatch;
import gossipkit.grading.core.engine.TimedOut;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.remote.testrunner.CheckProgress;
import gossipkit.grading.remote.testrunner.CheckRequest;
import gossipkit.grading.remote.testrunner.CheckRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs an imported lab's checks in the grader's own process, without a sandbox. A kill switch stops hung ones. */
record LocalChecks(Lab lab, KillSwitch usual) implements LinkedSubject.Sandbox {
    /** The kill switches for labs with a higher time limit. Each has a thread, so they are reused. */
    private static final Map<Duration, KillSwitch> BY_TIME_LIMIT = new HashMap<>();

    @Override
    public Path resources(boolean hidden) {
        return lab.project().resourceFolder(hidden);
    }

    @Override
    public void run(
            LinkedSubject subject, boolean hidden, List<CheckRequest> requests, Consumer<CheckProgress> listener) {
        Duration limit = CheckSandbox.timeLimit(lab);
        KillSwitch killSwitch =
                limit.compareTo(KillSwitch.limit()) > 0 ? BY_TIME_LIMIT.computeIfAbsent(limit, KillSwitch::new) : usual;
        Stopwatch stopwatch = new Stopwatch();
        Supplier<Boolean> run = () -> {
            CheckRunner.run(
                    subject.tests(hidden),
                    subject.classes(),
                    requests,
                    lab.project().libraryLoader(),
                    progress -> {
                        if (progress.slowCall().isEmpty()) {
                            stopwatch.lap();
                            stopwatch.allow(
                                    requests.get(progress.index()).limits().computing(killSwitch.limitOfRun()));
                        }
                        listener.accept(progress);
                    });
            return true;
        };
        try {
            killSwitch.watch(() -> stopwatch.timed(run), stopwatch);
        } catch (TimedOut hung) {
            throw HostGone.inTest(hung.waits(), stopwatch.allowedOr(killSwitch.limitOfRun()));
        }
    }

    @Override
    public void close() {
        // Nothing is held between runs.
    }
}
