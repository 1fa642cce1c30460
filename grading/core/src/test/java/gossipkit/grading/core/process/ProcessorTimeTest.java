package gossipkit.grading.core.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ProcessorTimeTest {

    @Test
    void aThreadThatEndsTakesNothingFromTheOthers() throws InterruptedException {
        assumeTrue(Files.exists(Path.of("/proc/self/schedstat")), "the system does not tell");
        Thread computing = new Thread(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
            }
        });
        computing.start();
        ProcessorTime before = new ProcFs().read(ProcessHandle.current());
        while (before.usedNanos() < 1_000_000_000) {
            before = new ProcFs().read(ProcessHandle.current());
        }
        computing.interrupt();
        computing.join();
        ProcessorTime spent = new ProcFs().read(ProcessHandle.current()).minus(before);
        assertThat(spent.usedNanos()).isNotNegative();
        assertThat(spent.waitedNanos()).isNotNegative();
    }
}
