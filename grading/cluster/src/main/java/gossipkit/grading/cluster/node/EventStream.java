package gossipkit.grading.cluster.node;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Tells everybody who listens what happens, as server-sent events. */
final class EventStream {

    /** Whoever is so far behind does not read. */
    private static final int WAITING_MAX = 1_000;

    private static final int LISTENERS_MAX = 8;
    private static final long QUIET_SECONDS = 10;

    private final Set<BlockingQueue<String>> listeners = ConcurrentHashMap.newKeySet();

    /** Whether one more may listen. */
    boolean hasRoom() {
        return listeners.size() < LISTENERS_MAX;
    }

    void tell(String json) {
        listeners.removeIf(listener -> !listener.offer("data: " + json + "\n\n"));
    }

    /** Writes all that is told from now on, until the other side goes away. */
    void writeTo(OutputStream to) throws IOException, InterruptedException {
        BlockingQueue<String> listener = new LinkedBlockingQueue<>(WAITING_MAX);
        listeners.add(listener);
        try {
            String next = ": hello\n\n";
            while (listeners.contains(listener)) {
                to.write(next.getBytes(StandardCharsets.UTF_8));
                to.flush();
                String event = listener.poll(QUIET_SECONDS, TimeUnit.SECONDS);
                // Only who is written to is found to have gone.
                next = event == null ? ":\n\n" : event;
            }
        } finally {
            listeners.remove(listener);
        }
    }
}
