package gossipkit.grading.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The largest sum of the resident memory of a process and its descendants. A page that several of them share counts for each.
 * Only Linux tells it: elsewhere it is 0.
 */
final class PeakMemory implements AutoCloseable {

    private static final int LOOK_EVERY_MILLIS = 200;

    private final ScheduledExecutorService looks = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong kilobytes = new AtomicLong();

    PeakMemory(Process parent) {
        looks.scheduleWithFixedDelay(() -> look(parent), 0, LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    double megabytes() {
        return kilobytes.get() / 1024.0;
    }

    private void look(Process parent) {
        kilobytes.accumulateAndGet(
                Stream.concat(Stream.of(parent.toHandle()), parent.descendants())
                        .mapToLong(PeakMemory::residentKilobytes)
                        .sum(),
                Math::max);
    }

    private static long residentKilobytes(ProcessHandle process) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        } catch (IOException hasEnded) {
            return 0;
        }
    }

    @Override
    public void close() {
        looks.shutdownNow();
    }
}
