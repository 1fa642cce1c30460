package gossipkit.grading.core.engine;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Takes what the subject prints, up to a limit, while it is open: standard output belongs to the report. */
public final class PrintedOutput extends OutputStream implements AutoCloseable {

    private static final int BYTES_MAX = 10_000;

    private final PrintStream out = System.out;
    private final PrintStream err = System.err;
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private boolean cut;

    /** From now on. */
    public PrintedOutput() {
        PrintStream taken = new PrintStream(this, true, StandardCharsets.UTF_8);
        System.setOut(taken);
        System.setErr(taken);
    }

    @Override
    public synchronized void write(int b) {
        if (kept.size() < BYTES_MAX) {
            kept.write(b);
        } else {
            cut = true;
        }
    }

    @Override
    public synchronized void write(byte[] bytes, int from, int length) {
        int room = Math.min(length, BYTES_MAX - kept.size());
        kept.write(bytes, from, room);
        cut |= room < length;
    }

    /** What was printed so far, as it came: not yet safe to print. */
    public synchronized String text() {
        return kept.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n")
                + (cut ? "\n... and more" : "");
    }

    @Override
    public void close() {
        System.setOut(out);
        System.setErr(err);
    }
}
