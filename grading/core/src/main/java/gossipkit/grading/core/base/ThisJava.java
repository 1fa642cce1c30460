package gossipkit.grading.core.base;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts the Java that runs now once more. */
public final class ThisJava {
    /**
     * Such a process is over before the second compiler would pay. With a varying number of compiler threads, the JVM
     * asks the system for its free memory after each method that it has compiled.
     */
    private static final List<String> QUICK_START =
            List.of("-XX:TieredStopAtLevel=1", "-XX:-UseDynamicNumberOfCompilerThreads", "-XX:CICompilerCount=2");

    /** Java interprets a method of over 8,000 bytes for ever, and counting its steps can take a method past that. */
    private static final String COMPILE_LARGE_METHODS = "-XX:-DontCompileHugeMethods";

    /**
     * Java would size its first heap by the machine, and fill it with garbage before it collects any. This is no limit:
     * the heap grows with what is alive.
     */
    private static final List<String> SMALL_HEAP = List.of("-XX:+UseSerialGC", "-Xms96m", "-Xmn32m");

    /** The launcher sets it under {@code ulimit -v}, where Java would reserve more addresses than it may have. */
    private static final String HEAP_MAX = "gossipkit.heapMax";

    /** Mockito loads an agent and uses Unsafe. The JVM's warnings of that would count as a submission's output. */
    private static final List<String> QUIET_MOCKS =
            List.of("-XX:+EnableDynamicAgentLoading", "--sun-misc-unsafe-memory-access=allow");

    private ThisJava() {}

    /** Where it is installed. */
    public static Path home() {
        return Path.of(System.getProperty("java.home"));
    }

    /** What its compiler needs for labs: the options of the root pom, so that the same sources give the same classes. */
    public static List<String> compilerOptions(JavaRelease release) {
        List<String> options = new ArrayList<>(
                List.of("-g", "-parameters", "-proc:none", "-XDstringConcat=inline", "-encoding", "UTF-8", "-nowarn"));
        options.addAll(release.compilerOptions());
        return options;
    }

    /** The beginning of a command line, to be added to. The launchers have the same flags. */
    public static List<String> command() {
        return command(JavaOptions.inherited());
    }

    /** The same for a process that does not inherit the user's {@link JavaOptions}. */
    public static List<String> commandInEmptyEnvironment() {
        return command(new JavaOptions(Map.of()));
    }

    static List<String> command(JavaOptions ofUser) {
        boolean yields = !ofUser.tuning().isEmpty();
        List<String> command =
                new ArrayList<>(List.of(home().resolve("bin/java").toString()));
        command.addAll(QUICK_START);
        command.add(COMPILE_LARGE_METHODS);
        command.addAll(QUIET_MOCKS);
        command.addAll(yields ? List.of() : SMALL_HEAP);
        String heapMax = System.getProperty(HEAP_MAX);
        if (heapMax != null) {
            command.addAll(List.of("-D" + HEAP_MAX + "=" + heapMax, "-XX:CompressedClassSpaceSize=128m"));
            command.addAll(yields ? List.of() : List.of("-Xmx" + heapMax));
        }
        return command;
    }
}
