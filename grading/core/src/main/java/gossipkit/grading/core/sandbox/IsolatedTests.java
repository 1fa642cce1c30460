package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.testrunner.TestHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Compiles and runs untrusted tests, each time in a process of its own, in the best box of this
 * machine. What they run against is in another. Several threads may run tests at once.
 */
public final class IsolatedTests implements AutoCloseable {

    private static final String JARS = "jars";

    private final TemporaryFolder folder;
    private final Box box;
    private final CompilerProcess compiler;
    private final Queue<Queue<HostProcess>> allSpare = new ConcurrentLinkedQueue<>();

    /** Of each thread its own: a box ends a process when the thread ends that has started it. */
    private final ThreadLocal<Queue<HostProcess>> spare = ThreadLocal.withInitial(() -> {
        Queue<HostProcess> ofThread = new ConcurrentLinkedQueue<>();
        allSpare.add(ofThread);
        return ofThread;
    });

    private IsolatedTests(TemporaryFolder folder) {
        this.folder = folder;
        this.box = new Boxes(jars()).best();
        this.compiler = new CompilerProcess(Jvm.compiler(folder.path()));
    }

    /**
     * Prepares what a process needs, and finds out which boxes there are.
     *
     * @throws gossipkit.grading.core.base.GraderFault if there is no room for temporary files
     */
    public static IsolatedTests start() {
        return new IsolatedTests(
                HostFolder.with(folder -> TestHostJars.write(Files.createDirectory(folder.resolve(JARS)))));
    }

    private Path jars() {
        return folder.path().resolve(JARS);
    }

    /** The box that tests run in. */
    public Box box() {
        return box;
    }

    /** The same for a report. */
    public Isolation isolation() {
        return Isolation.process(box.level(), "the tests ran in separate processes " + box.text());
    }

    /**
     * Compiles tests.
     *
     * @throws Ungradable as {@link gossipkit.grading.core.submission.OwnTestsCompiler#compile}
     */
    public CompiledTests compile(SubjectSources sources) throws Ungradable {
        return compiler.compileTests(sources);
    }

    /**
     * The names of all tests.
     *
     * @throws Ungradable if they cannot be loaded
     */
    public SortedSet<String> names(CompiledTests tests) throws Ungradable {
        try (TestProcess process = new TestProcess(Jvm.testHost(box, jars()), tests, 1)) {
            return process.load(0);
        }
    }

    /**
     * Runs tests on one implementation.
     *
     * @param implementation the one thing that tests can call; they see it in disguise
     * @param names which tests
     * @return for each secret of the round, a result for each name
     */
    public List<SortedMap<String, TestResult>> run(
            CompiledTests tests, CompiledSubject implementation, Collection<String> names, TestRound round) {
        List<String> host = Jvm.disguisedHost(box, jars().resolve(TestHostJars.KIT));
        List<String> testHost = new ArrayList<>(Jvm.testHost(box, jars()));
        if (round.otherOrder()) {
            testHost.add(TestHost.OTHER_ORDER);
        }
        try (TestRuns runs = new TestRuns(
                () -> new TestProcess(testHost, tests, round.secrets().size()),
                secret -> new ImplementationProcess(host, spare.get(), implementation, secret))) {
            return round.secrets().stream()
                    .map(secret -> runs.run(names, round.seed(), secret))
                    .toList();
        }
    }

    @Override
    public void close() {
        compiler.close();
        allSpare.forEach(ofThread -> ofThread.forEach(HostProcess::close));
        folder.close();
    }
}
