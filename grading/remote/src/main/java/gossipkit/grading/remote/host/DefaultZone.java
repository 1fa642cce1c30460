package gossipkit.grading.remote.host;

import java.time.ZoneId;
import java.util.TimeZone;

/**
 * A submission sees UTC as the default time zone. The JDK reads the default in many places, such as
 * {@code Date.toString()} and {@code String.format}, so it is changed for the whole process.
 */
public final class DefaultZone {

    private static final ZoneId MACHINE_ZONE = ZoneId.systemDefault();

    private DefaultZone() {}

    /** The zone that this process started with. The kit's own code uses it in place of the default. */
    public static ZoneId ofMachine() {
        return MACHINE_ZONE;
    }

    public static void fix() {
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
    }
}
