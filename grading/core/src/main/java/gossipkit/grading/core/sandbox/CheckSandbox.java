package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.UserCache;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LinkedSubject;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import java.io.File;
import java.io.IOException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Starts the processes in which the checks of one imported lab run together with a submission. */
public final class CheckSandbox implements AutoCloseable {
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
        return Limits.COMPUTING_OF_TEST.multipliedBy(Math.min(
                TIME_FACTOR_MAX, lab.exercise().imported().orElseThrow().limitFactor()));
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

    /** Starts a process, which will be needed soon. */
    void prepare() {
        hosts.prepare();
    }

    /** Makes all later processes start faster. That takes seconds the first time, so it does not pay for one grade. */
    void speedUp(Supplier<CompiledSubject> reference, CheckCatalogue checks) {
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

    /** Why each check that the reference does not pass has failed. */
    Map<CheckInfo, String> failures(CompiledSubject reference, CheckCatalogue checks) {
        return failures(reference, checks, hosts);
    }

    private Map<CheckInfo, String> failures(CompiledSubject reference, CheckCatalogue checks, Hosts from) {
        Map<CheckInfo, String> failures = new LinkedHashMap<>();
        try (CheckSession session = open(from, new Budget())) {
            LinkedSubject subject = new LinkedSubject(reference, Optional.of(session));
            CallLimits limits = CallLimits.times(subject.classes().limitFactor());
            for (CheckInfo check : Stream.concat(checks.checks().stream(), checks.guarantees().stream())
                    .sorted(Comparator.comparing(CheckInfo::hidden))
                    .toList()) {
                whyFailed(new ClassRun(check, subject, session, 1, limits)).ifPresent(why -> failures.put(check, why));
            }
        }
        return failures;
    }

    private static Optional<String> whyFailed(ClassRun run) {
        try {
            CheckAnswer.Ending ending = run.answer(0).ending();
            return switch (ending.kind()) {
                case PASSED -> Optional.empty();
                case SKIPPED -> Optional.of("this test is skipped: list it under leftOut in lab.yaml");
                default ->
                    Optional.of(Harmless.line(ending.message().strip().replaceAll("\\s+", " "), Harmless.CHARS_MAX));
            };
        } catch (HostGone givenUp) {
            return Optional.of(givenUp.getMessage());
        }
    }

    @Override
    public void close() {
        hosts.close();
        folder.close();
    }
}
