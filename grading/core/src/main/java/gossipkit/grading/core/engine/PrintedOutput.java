package gossipkit.grading.core.engine;

import gossipkit.grading.remote.host.Printed;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Takes what the subject prints, up to a limit, while it is open: standard output belongs to the report. */
public final class PrintedOutput implements AutoCloseable {

    private static final int BYTES_MAX = 10_000;

    /** Keeps one byte too many, which shows that there was more. */
    private final Printed printed = new Printed(BYTES_MAX + 1, OutputStream.nullOutputStream());

    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

    /** What was printed so far, as it came: not yet safe to print. */
    public String text() {
        kept.writeBytes(printed.takeRecent());
        String text = new String(kept.toByteArray(), 0, Math.min(kept.size(), BYTES_MAX), StandardCharsets.UTF_8);
        return text.replace(System.lineSeparator(), "\n") + (kept.size() > BYTES_MAX ? "\n... and more" : "");
    }

    @Override
    public void close() {
        printed.uninstall();
    }
}
