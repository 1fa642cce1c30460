package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.UserCache;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.linking.Simulated;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.sandbox.Box;
import gossipkit.grading.core.sandbox.Boxes;
import gossipkit.grading.core.sandbox.HostFolder;
import gossipkit.grading.core.sandbox.Hosting;
import gossipkit.grading.core.sandbox.Hosts;
import gossipkit.grading.core.sandbox.Jvm;
import gossipkit.grading.core.sandbox.SpareHost;
import gossipkit.grading.core.sandbox.TestHostJars;
import gossipkit.grading.core.sandbox.TestProcess;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.host.Limits;
import java.io.File;
import java.io.IOException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/** Starts the processes in which the checks of one imported lab run together with a submission. */
public final class CheckSandbox implements Hosting {
    private static final String JARS = "jars";

    private static final int TIME_FACTOR_MAX = 6;

    /** A test for races may start a thousand, and on a loaded machine all are alive at once. */
    private static final int THREADS_MAX = 2_048;

    private final Lab lab;
    private final TemporaryFolder folder;

    private final Path jars;
    private final Path cache;
    private final Box box;
    private final TestHostArchive archive;
    private final SpareHost hosts;

    /** Prepares the files. */
    public CheckSandbox(Lab lab) {
        this(lab, UserCache.folder().resolve("sandboxes"));
    }

    CheckSandbox(Lab lab, Path cache) {
        this.lab = lab;
        this.cache = UserCache.writable(cache);
        this.folder = HostFolder.with(parent -> TestHostJars.write(Files.createDirectory(parent.resolve(JARS)), lab));
        this.jars = folder.path().resolve(JARS);
        this.box = new Boxes(jars).best().withThreads(THREADS_MAX);
        try {
            this.archive = new TestHostArchive(jars, this.cache);
        } catch (IOException e) {
            folder.close();
            throw new GraderFault("the host of submissions cannot be prepared: " + e.getMessage(), e);
        }
        // The command changes when the archive is written.
        this.hosts = new SpareHost(() ->
                TestProcess.hosts(Jvm.checkHost(box, jars), timeLimit(lab)).next());
    }

    /** What one check of that lab may compute. It stops only work inside the JDK, which takes no steps. */
    public static Duration timeLimit(Lab lab) {
        return Limits.COMPUTING_OF_TEST.multipliedBy(Math.min(TIME_FACTOR_MAX, lab.limitFactor()));
    }

    /** A process for one submission, or for any number of trusted classes. */
    public LinkedSubject.Sandbox open(Budget budget) {
        return open(hosts, budget);
    }

    private CheckSession open(Hosts from, Budget budget) {
        return new CheckSession(() -> new TestProcess(from, timeLimit(lab), jars), jars, budget);
    }

    /** A process that plays sequences on one submission, or on any number of trusted classes. */
    public SequenceProcess openForSequences() {
        return new SequenceProcess(new TestProcess(hosts, timeLimit(lab), jars), jars);
    }

    @Override
    public Instances start(CompiledSubject compiled, Part part, Budget budget) {
        return new LinkedSubject(compiled, Optional.of(open(budget)));
    }

    /** Only a course has the reference of an imported lab. */
    @Override
    public boolean isFair(Supplier<CompiledSubject> reference, boolean manyGrades) {
        if (!ActiveCourse.owns(lab.id())) {
            return true;
        }
        CheckCatalogue checks = CheckCatalogue.of(lab);
        if (manyGrades) {
            speedUp(reference, checks);
        }
        return passes(
                reference,
                checks,
                ActiveCourse.sourceHash(lab.id(), true).orElseThrow() + lab.java() + lab.locale() + lab.limitFactor());
    }

    @Override
    public void prepare() {
        hosts.prepare();
    }

    /** Makes all later processes start faster. That takes seconds the first time, so it does not pay for one grade. */
    public void speedUp(Supplier<CompiledSubject> reference, CheckCatalogue checks) {
        try {
            archive.write(
                    box, command -> failures(reference.get(), checks, TestProcess.hosts(command, timeLimit(lab))));
        } catch (IOException | OverlappingFileLockException noRoomOrNoLock) {
            // Processes then start without an archive.
            return;
        }
    }

    /** Whether the reference passes all checks here. Only a pass is cached, under that hash of the lab. */
    boolean passes(Supplier<CompiledSubject> reference, CheckCatalogue checks, String hashOfLab) {
        Sha256 hash = new Sha256()
                .addPart(hashOfLab)
                .addPart(KitVersion.text())
                .addPart(archive.name())
                .addPart(box.level());
        checks.checks().forEach(check -> hash.addPart(check.id()));
        File passed = cache.resolve(hash.hex() + ".passed").toFile();
        boolean passes = passed.exists() || failures(reference.get(), checks).isEmpty();
        if (passes) {
            // On a full disk this does nothing, and the next command runs the reference again.
            passed.mkdir();
        }
        return passes;
    }

    /** The checks that the reference does not pass here, within the limits of a grade. */
    public List<CheckResult> failures(CompiledSubject reference, CheckCatalogue checks) {
        return failures(reference, checks, hosts);
    }

    private List<CheckResult> failures(CompiledSubject reference, CheckCatalogue checks, Hosts from) {
        Budget budget = new Budget();
        LinkedSubject linked = new LinkedSubject(reference, Optional.of(open(from, budget)));
        try (LoadedSubject subject =
                new LoadedSubject(reference.name(), lab, Isolation.NONE, linked, Bonus.none(), budget)) {
            List<CheckInfo> all = Stream.concat(checks.checks().stream(), checks.guarantees().stream())
                    .toList();
            return new Suite(checks, SuiteSettings.outcomesOnly())
                    .run(subject, 1, all, Progress.NONE).checks().stream()
                            .filter(result -> !result.passed())
                            .toList();
        }
    }

    @Override
    public void close() {
        hosts.close();
        folder.close();
    }

    /** The service. */
    public static final class Provider implements Hosting.Kind {
        @Override
        public Hosting open(Lab lab, Hosting shared) {
            return new CheckSandbox(lab);
        }

        @Override
        public void addForOwnTests(Lab lab, JarOutputStream jar, Path folder) throws IOException {
            if (Effects.of(lab).ofTests() == Simulated.FILES) {
                CodeSources.write(lab.project().checkFiles(false), folder.resolve(lab.id()));
            }
        }
    }
}
