package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.UserCache;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.grade.ReferenceCheck;
import gossipkit.grading.core.grade.ReferenceCheck.Loss;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.linking.JdkSimulation;
import gossipkit.grading.core.sandbox.Box;
import gossipkit.grading.core.sandbox.Boxes;
import gossipkit.grading.core.sandbox.HostFolder;
import gossipkit.grading.core.sandbox.Hosts;
import gossipkit.grading.core.sandbox.Jvm;
import gossipkit.grading.core.sandbox.SpareHost;
import gossipkit.grading.core.sandbox.SubmissionHosting;
import gossipkit.grading.core.sandbox.TestHostJars;
import gossipkit.grading.core.sandbox.TestProcess;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.jar.JarOutputStream;

/** Starts the host processes: the sandboxed JVMs in which one imported lab's checks run with a submission. */
public final class CheckSandbox implements SubmissionHosting {
    private static final String JARS = "jars";

    private static final Seed SEED = Seed.of(1);
    private static final int TIME_FACTOR_MAX = 6;

    /** A test for races may start a thousand threads, and on a loaded machine all are alive at once. */
    private static final int THREADS_MAX = 2_048;

    private final Lab lab;
    private final TemporaryFolder folder;

    private final Path jars;
    private final Box box;
    private final TestHostArchive archive;
    private final SpareHost hosts;

    public CheckSandbox(Lab lab) {
        this(lab, UserCache.folder().resolve("sandboxes"));
    }

    CheckSandbox(Lab lab, Path cache) {
        this.lab = lab;
        this.folder = HostFolder.with(parent -> TestHostJars.write(Files.createDirectory(parent.resolve(JARS)), lab));
        this.jars = folder.path().resolve(JARS);
        this.box = new Boxes(jars).best().withThreads(THREADS_MAX);
        try {
            this.archive = new TestHostArchive(jars, UserCache.writable(cache));
        } catch (IOException e) {
            folder.close();
            throw new GraderFault("the host of submissions cannot be prepared: " + e.getMessage(), e);
        }
        // The command is built anew each time, because it changes once the class archive exists.
        this.hosts = new SpareHost(() ->
                TestProcess.hosts(Jvm.checkHost(box, jars), timeLimit(lab)).next());
    }

    /** The CPU time limit of a check outside a grade. It is for work inside the JDK, which takes no steps. */
    public static Duration timeLimit(Lab lab) {
        return Limits.COMPUTING_OF_TEST.multipliedBy(Math.min(TIME_FACTOR_MAX, lab.limitFactor()));
    }

    /** A process for one submission, or for any number of trusted classes. */
    public CheckSession open(Budget budget) {
        return open(hosts, budget);
    }

    private CheckSession open(Hosts from, Budget budget) {
        Hosts optimising = () -> TestProcess.hosts(Jvm.optimisingCheckHost(box, jars), timeLimit(lab))
                .next();
        return new CheckSession(() -> new TestProcess(from, timeLimit(lab), jars).movingTo(optimising), jars, budget);
    }

    /** A process that plays sequences of method calls on one submission, or on any number of trusted classes. */
    public SequenceProcess openForSequences() {
        return new SequenceProcess(new TestProcess(hosts, timeLimit(lab), jars), jars);
    }

    @Override
    public Instances start(CompiledSubject compiled, Part part, Budget budget) {
        return new LinkedSubject(compiled, Optional.of(open(budget)));
    }

    /** Whether the reference passes on this machine, with any seed. True if no course provides the reference. */
    @Override
    public boolean canPassHere(Supplier<CompiledSubject> reference, boolean manyGrades) {
        if (!ActiveCourse.owns(lab.id())) {
            return true;
        }
        CheckCatalogue checks = CheckCatalogue.of(lab);
        if (manyGrades) {
            speedUp(reference, checks);
        }
        SubjectSources sources = Ungradable.orFault(new Subjects().reference(lab)::sources);
        ReferenceCheck check = ReferenceCheck.of(sources, checks, Optional.of(box.level()));
        return check.hasPassed()
                || check.losses(SEED, () -> failures(reference.get(), checks)).isEmpty();
    }

    @Override
    public void prepare() {
        hosts.prepare();
    }

    /** Writes a class archive that speeds up later processes. That takes seconds, too long for a single grade. */
    public void speedUp(Supplier<CompiledSubject> reference, CheckCatalogue checks) {
        try {
            archive.write(
                    box, command -> failures(reference.get(), checks, TestProcess.hosts(command, timeLimit(lab))));
        } catch (IOException | OverlappingFileLockException noRoomOrNoLock) {
            // Processes then start without an archive.
            return;
        }
    }

    /** Grades the reference in this sandbox, and returns the checks that it fails. */
    public List<Loss> failures(CompiledSubject reference, CheckCatalogue checks) {
        return failures(reference, checks, hosts);
    }

    private List<Loss> failures(CompiledSubject reference, CheckCatalogue checks, Hosts from) {
        Budget budget = new Budget();
        LinkedSubject linked = new LinkedSubject(reference, Optional.of(open(from, budget)));
        return ReferenceCheck.grade(
                () -> new LoadedSubject(reference.name(), lab, Isolation.NONE, linked, Bonus.none(), budget),
                checks,
                SEED,
                Progress.NONE);
    }

    @Override
    public void close() {
        hosts.close();
        folder.close();
    }

    public static final class Provider implements SubmissionHosting.Kind {
        @Override
        public SubmissionHosting open(Lab lab, SubmissionHosting shared) {
            return new CheckSandbox(lab);
        }

        @Override
        public void addForOwnTests(Lab lab, JarOutputStream jar, Path folder) throws IOException {
            if (SimulatedEffects.of(lab).ofTests() == JdkSimulation.FILES) {
                CodeSources.write(lab.project().checkFiles(false), folder.resolve(lab.id()));
            }
        }
    }
}
