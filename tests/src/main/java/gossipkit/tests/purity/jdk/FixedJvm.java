package gossipkit.tests.purity.jdk;

import java.io.Console;
import java.util.Map;

/** The gate's replacements for questions about the JVM, as in a debug print. Each has one answer on all machines. */
public final class FixedJvm {

    private static final long MEMORY_BYTES = 256L << 20;

    private FixedJvm() {}

    public static Map<String, String> getenv() {
        return Map.of();
    }

    /** Null, as whenever the output goes into a file. */
    public static Console console() {
        return null;
    }

    public static int availableProcessors(Runtime runtime) {
        return 1;
    }

    public static long maxMemory(Runtime runtime) {
        return MEMORY_BYTES;
    }

    public static long totalMemory(Runtime runtime) {
        return MEMORY_BYTES;
    }

    public static long freeMemory(Runtime runtime) {
        return MEMORY_BYTES;
    }

    public static void gc() {
        // The call is only a hint, which any JVM may ignore.
    }

    public static void gc(Runtime runtime) {
        gc();
    }
}
