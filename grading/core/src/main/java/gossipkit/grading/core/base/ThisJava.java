package gossipkit.grading.core.base;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts the Java that runs now once more. */
public final class ThisJava {
    /**
     * Such a process is over before the second compiler would pay. With a varying number of compiler threads, the JVM
     * asks the system for its free memory after each method that it has compiled.
     */
    private static final List<String> QUICK_START =
            List.of("-XX:TieredStopAtLevel=1", "-XX:-UseDynamicNumberOfCompilerThreads", "-XX:CICompilerCount=2");

    /**
     * Java would size its first heap by the machine, and fill it with garbage before it collects any. This is no limit:
     * the heap grows with what is alive.
     */
    private static final List<String> SMALL_HEAP = List.of("-XX:+UseSerialGC", "-Xms96m", "-Xmn32m");

    private ThisJava() {}

    /** Where it is installed. */
    public static Path home() {
        return Path.of(System.getProperty("java.home"));
    }

    /** What its compiler needs for labs: the options of the root pom, so that the same sources give the same classes. */
    public static List<String> compilerOptions() {
        List<String> options = new ArrayList<>(
                List.of("-g", "-parameters", "-proc:none", "-XDstringConcat=inline", "-encoding", "UTF-8", "-nowarn"));
        // If Java 17 is told to compile for its own release, it is only slower.
        if (Runtime.version().feature() != 17) {
            options.addAll(List.of("--release", "17"));
        }
        return options;
    }

    /** The beginning of a command line, to be added to. {@code grading/kit} has the same flags. */
    public static List<String> command() {
        List<String> command =
                new ArrayList<>(List.of(home().resolve("bin/java").toString()));
        command.addAll(QUICK_START);
        command.addAll(SMALL_HEAP);
        return command;
    }
}
