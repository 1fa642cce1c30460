package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.LinkedSubject;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckRequest;
import gossipkit.grading.remote.testrunner.LinkedClasses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Starts the processes in which the checks of one imported lab run together with a submission. */
public final class CheckSandbox implements AutoCloseable {
    private static final String JARS = "jars";
    private static final int DEATHS_MAX = 3;
    private static final int TIME_FACTOR_MAX = 6;

    /** A test for races may start a thousand, and on a loaded machine all are alive at once. */
    private static final int THREADS_MAX = 2_048;

    private final Lab lab;
    private final TemporaryFolder folder;

    private final SpareHost hosts;

    /** Prepares the files, and starts the first process. */
    public CheckSandbox(Lab lab) {
        this.lab = lab;
        this.folder = HostFolder.with(parent -> TestHostJars.write(Files.createDirectory(parent.resolve(JARS)), lab));
        Box box = new Boxes(folder.path().resolve(JARS)).best().withThreads(THREADS_MAX);
        this.hosts =
                new SpareHost(TestProcess.hosts(Jvm.testHost(box, folder.path().resolve(JARS)), timeLimit(lab)));
        hosts.prepare();
    }

    /** What one check of that lab may compute. It stops only work inside the JDK, which takes no steps. */
    public static Duration timeLimit(Lab lab) {
        return Limits.COMPUTING_OF_TEST.multipliedBy(Math.min(
                TIME_FACTOR_MAX, lab.exercise().imported().orElseThrow().limitFactor()));
    }

    /** A process for one submission, or for any number of trusted classes. */
    public LinkedSubject.Sandbox open(Budget budget) {
        return new Session(budget);
    }

    @Override
    public void close() {
        hosts.close();
        folder.close();
    }

    private final class Session implements LinkedSubject.Sandbox {
        private final TestProcess process = new TestProcess(hosts, timeLimit(lab));
        private final Budget budget;
        private LinkedClasses last;
        private int deaths;

        Session(Budget budget) {
            this.budget = budget;
        }

        @Override
        public Path resources(boolean hidden) {
            return folder.path().resolve(JARS).resolve(TestHostJars.resources(hidden));
        }

        @Override
        public CheckAnswer run(Map<String, byte[]> tests, LinkedClasses subject, CheckRequest request) {
            deaths = subject == last ? deaths : 0;
            last = subject;
            if (deaths >= DEATHS_MAX) {
                throw new HostGone(
                        HostGone.Reason.GIVEN_UP,
                        "the submission's process had already ended " + DEATHS_MAX + " times before this check");
            }
            Duration before = process.computed();
            try {
                process.loadChecks(tests);
                process.use(subject);
                return process.check(request);
            } catch (HostGone gone) {
                deaths++;
                throw gone;
            } finally {
                budget.spendComputing(process.computed().minus(before).toNanos() / subject.limitFactor());
            }
        }

        @Override
        public void close() {
            process.close();
        }
    }
}
