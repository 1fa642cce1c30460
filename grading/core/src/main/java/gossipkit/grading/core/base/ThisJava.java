package gossipkit.grading.core.base;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts the Java that runs now once more. */
public final class ThisJava {
    private ThisJava() {}

    /** Where it is installed. */
    public static Path home() {
        return Path.of(System.getProperty("java.home"));
    }

    /** The beginning of a command line, to be added to. Such a process is over before the second compiler would pay. */
    public static List<String> command() {
        return new ArrayList<>(
                List.of(home().resolve("bin/java").toString(), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    }
}
