import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Counts the rounds of one kind of work that fit into a given time under plain JUnit. */
class Calibration {

    @Test
    void count() throws Exception {
        long end = busyMillis() + Long.getLong("millis");
        int rounds = 0;
        for (; busyMillis() < end; rounds++) {
            Work.run(System.getProperty("kind"), 1);
        }
        Files.writeString(Path.of("rounds"), String.valueOf(rounds));
    }

    /** This is what the clock would show on an idle machine. */
    private static long busyMillis() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1_000_000
                + ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                        .sum();
    }
}
