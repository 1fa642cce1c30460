package gossipkit.grading.remote.host.jdk;

import java.util.Properties;

/**
 * The system properties that a teacher's tests have set in one run, as with {@code @SetSystemProperty}. A submission
 * sees these, and none of the machine's.
 */
public final class TestProperties {

    /** Null outside a run. */
    private static volatile Properties atStart;

    private TestProperties() {}

    /** Starts a run, and ends one that was abandoned. */
    public static void begin() {
        end();
        atStart = (Properties) System.getProperties().clone();
    }

    /** Restores the properties. JUnit does not if a run is cancelled. */
    public static void end() {
        Properties saved = atStart;
        atStart = null;
        if (saved != null) {
            System.setProperties(saved);
        }
    }

    /** Compares by identity, because a test may set the value that this machine happens to have. */
    static boolean has(String key) {
        Properties saved = atStart;
        return saved != null && key != null && System.getProperties().get(key) != saved.get(key);
    }
}
