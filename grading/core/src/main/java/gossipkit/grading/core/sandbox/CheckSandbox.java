package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.LinkedSubject;
import gossipkit.grading.remote.host.Limits;
import java.nio.file.Files;
import java.time.Duration;

/** Starts the processes in which the checks of one imported lab run together with a submission. */
public final class CheckSandbox implements AutoCloseable {
    private static final String JARS = "jars";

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
                new SpareHost(TestProcess.hosts(Jvm.checkHost(box, folder.path().resolve(JARS)), timeLimit(lab)));
        hosts.prepare();
    }

    /** What one check of that lab may compute. It stops only work inside the JDK, which takes no steps. */
    public static Duration timeLimit(Lab lab) {
        return Limits.COMPUTING_OF_TEST.multipliedBy(Math.min(
                TIME_FACTOR_MAX, lab.exercise().imported().orElseThrow().limitFactor()));
    }

    /** A process for one submission, or for any number of trusted classes. */
    public LinkedSubject.Sandbox open(Budget budget) {
        return new CheckSession(
                () -> new TestProcess(hosts, timeLimit(lab)), folder.path().resolve(JARS), budget);
    }

    @Override
    public void close() {
        hosts.close();
        folder.close();
    }
}
