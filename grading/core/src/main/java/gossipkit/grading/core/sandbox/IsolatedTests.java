package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compiles untrusted tests, and runs those of each learner in a process of their own, in the best box of this machine. */
public final class IsolatedTests implements AutoCloseable {

    private static final String JARS = "jars";

    private final TemporaryFolder folder;
    private final Box box;
    private final CompilerProcess compiler;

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
        return Isolation.process(box.level(), "the tests ran in a separate process " + box.protection());
    }

    /**
     * Compiles tests.
     *
     * @throws Ungradable as {@link gossipkit.grading.core.compiler.OwnTestsCompiler#compile}
     */
    public CompiledTests compile(SubjectSources sources) throws Ungradable {
        return compiler.compileTests(sources);
    }

    /** A new process, for the tests of one learner. A box ends it when the thread ends that has started it. */
    public TestProcess newProcess(Lab lab) {
        return new TestProcess(
                TestProcess.hosts(Jvm.testHost(box, jars(), lab), Limits.COMPUTING_OF_TEST),
                Limits.COMPUTING_OF_TEST,
                jars());
    }

    @Override
    public void close() {
        compiler.close();
        folder.close();
    }
}
