import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Counts the rounds of each given kind of work that fit into a given time under plain JUnit. */
class Calibration {

    @Test
    void count() throws Exception {
        for (String kind : System.getProperty("kinds").split(",")) {
            long end = busyMillis() + Long.getLong("millis");
            int rounds = 0;
            for (; busyMillis() < end; rounds++) {
                Work.run(kind, 1);
            }
            Files.writeString(Path.of(kind), String.valueOf(rounds));
        }
    }

    /** This is what the clock would show on an idle machine. */
    private static long busyMillis() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1_000_000
                + ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                        .sum();
    }
}
