package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.ClassArchives;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.OperatingSystem;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.process.ChildEnvironment;
import gossipkit.grading.remote.host.Host;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.host.Probe;
import gossipkit.grading.remote.testrunner.TestHost;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command lines of the processes that a submission is compiled and run in. */
public final class Jvm {

    /** Whatever they say belongs to no answer. */
    private static final List<String> SILENT = List.of(
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:disable",
            "-Xlog:all=error:stderr",
            "-XX:+DisableAttachMechanism",
            "-XX:ErrorFile=" + (OperatingSystem.WINDOWS.isCurrent() ? "NUL" : "/dev/null"));

    private static final String ONE_HASH_CODE = "-XX:hashCode=2";

    private static final String ENDS_WITHOUT_MEMORY = "-XX:+ExitOnOutOfMemoryError";

    /**
     * JUnit uses {@code SecureRandom}, for example to read CSV. A box has no {@code /dev/random}, and without a seed to
     * read, Java computes for seconds to make one. Any file will do, since no secret depends on these numbers.
     */
    private static final String SEED_FROM_FILE =
            "-Djava.security.egd=" + ThisJava.home().resolve("lib/modules").toUri();

    /** Only these classes read the order that the host chooses for {@code Set.of} and {@code Map.of}. */
    private static final List<String> READERS_OF_ORDER = List.of(
            "java.util.ImmutableCollections$Set12*::*",
            "java.util.ImmutableCollections$SetN$*::*",
            "java.util.ImmutableCollections$MapN$*::*");

    /**
     * One submission, one grade: no order may depend on where objects lie in memory, or on what the JVM draws for sets.
     * Code that is compiled while the JVM starts would not see the order that the host chooses, so its readers are
     * compiled late.
     */
    private static final List<String> SAME_ORDER = Stream.concat(
                    Stream.of("-XX:+UnlockExperimentalVMOptions", ONE_HASH_CODE, "-XX:CompileCommand=quiet"),
                    READERS_OF_ORDER.stream()
                            .flatMap(methods -> Stream.of(
                                    "-XX:CompileCommand=dontinline," + methods,
                                    "-XX:CompileCommand=CompileThresholdScaling," + methods + ",200.0")))
            .toList();

    private static final List<String> SUBMISSION = List.of(
            "-Xmx" + Limits.MEMORY_MEGABYTES + "m",
            // A grade has several hosts at once, and little in them lives long.
            "-Xmn16m",
            "-Xss512k",
            "-XX:MaxMetaspaceSize=48m",
            "-XX:MaxDirectMemorySize=16m");

    /** Two test engines and an assertion library are in it too. */
    private static final List<String> TESTS = List.of(
            "-Xmx256m",
            "-Xmn12m",
            "-Xss" + Limits.STACK_BYTES,
            "-XX:MaxMetaspaceSize=128m",
            "-XX:MaxDirectMemorySize=16m");

    /** A JVM may crash on a damaged archive. At another address, each process would need a copy of its own. */
    private static final List<String> CACHED_ARCHIVE =
            List.of("-XX:+VerifySharedSpaces", "-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0");

    /**
     * A long test takes up to six times as long without the optimising compiler. Optimised code must keep its stack
     * traces, and let its stack be sampled.
     */
    private static final List<String> OPTIMISER = List.of(
            "-XX:TieredStopAtLevel=4",
            "-XX:ReservedCodeCacheSize=96m",
            "-XX:-OmitStackTraceInFastThrow",
            "-XX:+UseCountedLoopSafepoints",
            "-XX:LoopStripMiningIter=1000");

    private Jvm() {}

    /**
     * Runs a submission.
     *
     * @param files a jar with all that it needs, or a folder of jars
     */
    static List<String> host(Box box, Path files) {
        return boxed(box, SUBMISSION, files, Host.class);
    }

    /** Runs a submission with the optimising compiler, which costs short calls more than it saves. */
    static List<String> optimisingHost(Box box, Path files) {
        return boxed(box, Stream.concat(SUBMISSION.stream(), OPTIMISER.stream()).toList(), files, Host.class);
    }

    /**
     * Looks whether any of these files can be seen from a box.
     *
     * @param files as for {@link #host}
     */
    static List<String> probe(Box box, Path files, Stream<Path> hidden) {
        List<String> command = boxed(box, SUBMISSION, files, Probe.class);
        hidden.map(Path::toString).forEach(command::add);
        return command;
    }

    /** Runs learners' tests of that lab. */
    static List<String> testHost(Box box, Path jars, Lab lab) {
        List<String> command = boxed(box, TESTS, jars, TestHost.class);
        Path mockito = GuardedMockito.jarOf(lab, jars);
        if (Files.exists(mockito)) {
            int option = command.lastIndexOf("-cp");
            command.set(option + 1, command.get(option + 1) + File.pathSeparator + mockito);
            // A spy copies the fields of a collection.
            command.add(option, "--add-opens=java.base/java.util=ALL-UNNAMED");
        }
        return command;
    }

    /** The class path for a jar or a folder of jars, which the process knows by that name. */
    public static String classPath(Path files, Path name) {
        if (!Files.isDirectory(files)) {
            return name.toString();
        }
        return TestHostJars.in(files).stream()
                .map(jar -> name.resolve(jar.getFileName()).toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Runs an imported lab's checks. If all objects had one hash code, no test could notice a missing hashCode(). */
    public static List<String> checkHost(Box box, Path jars, String... options) {
        List<String> all = Stream.of(TESTS, CACHED_ARCHIVE, MockitoAgent.options(jars), List.of(options))
                .flatMap(List::stream)
                .toList();
        List<String> command = boxed(box, all, jars, TestHost.class);
        command.remove(ONE_HASH_CODE);
        return command;
    }

    /** Runs an imported lab's checks with the optimising compiler, which costs a short run more than it saves. */
    public static List<String> optimisingCheckHost(Box box, Path jars) {
        return checkHost(box, jars, OPTIMISER.toArray(String[]::new));
    }

    private static List<String> boxed(Box box, List<String> limits, Path files, Class<?> main) {
        List<String> command = new ArrayList<>(box.command());
        command.addAll(ThisJava.commandInEmptyEnvironment());
        command.add(ENDS_WITHOUT_MEMORY);
        command.addAll(limits);
        command.addAll(SAME_ORDER);
        command.addAll(ChildEnvironment.JVM_FLAGS);
        command.addAll(SILENT);
        command.add("--illegal-native-access=deny");
        // The host chooses the order of sets by it.
        command.add("--sun-misc-unsafe-memory-access=allow");
        if (box.hidesFiles()) {
            command.add(SEED_FROM_FILE);
        }
        boolean archived = box.showsArchive() && Files.exists(files.resolveSibling(HostArchive.FILE));
        if (archived) {
            command.add("-XX:SharedArchiveFile=" + HostArchive.FILE);
        }
        command.addAll(List.of("-cp", classPath(files, archived ? files.getFileName() : files), main.getName()));
        return command;
    }

    /**
     * Compiles submissions.
     *
     * @param folder for temporary files, whoever may have to delete them
     */
    static List<String> compiler(Path folder) {
        List<String> command = ThisJava.commandInEmptyEnvironment();
        command.add(ENDS_WITHOUT_MEMORY);
        command.addAll(SILENT);
        command.addAll(ChildEnvironment.JVM_FLAGS);
        command.addAll(ClassArchives.flags());
        command.add("-Xmx384m");
        command.add("-Djava.io.tmpdir=" + folder);
        command.addAll(InheritedSettings.flags());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), CompilerHost.class.getName()));
        return command;
    }
}
