package gossipkit.grading.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.net.Address;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A real member of a cluster in a process of its own, whose log can be waited for. */
final class Agent implements AutoCloseable {

    /** If this environment variable is {@code required}, a missing agent fails its tests instead of skipping them. */
    static final String REQUIRED = "GOSSIPKIT_AGENTS";

    /** Far more than anything takes, even if the machine does much else. */
    private static final long PATIENCE_SECONDS = 120;

    private final Process process;
    private final BlockingQueue<String> log = new LinkedBlockingQueue<>();
    private final Address address;

    Agent(Address address, List<String> command) throws IOException {
        this.address = address;
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        Thread reader = new Thread(() -> process.inputReader().lines().forEach(log::add), "log of " + address);
        reader.setDaemon(true);
        reader.start();
    }

    Address address() {
        return address;
    }

    /** Waits for a line that contains all of those parts. */
    void awaitLog(String... parts) throws InterruptedException {
        List<String> others = new ArrayList<>();
        String line = "";
        while (line != null && !Stream.of(parts).allMatch(line::contains)) {
            others.add(line);
            line = log.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
        assertThat(line).as("%s in the log: %s", List.of(parts), others).isNotNull();
    }

    /** The lines that no call has read yet. */
    List<String> logSoFar() {
        return List.copyOf(log);
    }

    /** Ends it without a goodbye. */
    void kill() {
        // Process.destroyForcibly would also close the stream that the log's thread is still reading.
        process.toHandle().destroyForcibly();
        process.onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
