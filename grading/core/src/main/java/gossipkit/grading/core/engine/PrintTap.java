package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.remote.host.Limits;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Listens to what the subject prints while it is open, call by call. All of it still goes where it went before. */
final class PrintTap extends OutputStream {

    /** So many characters fit into the bytes that a sandbox passes on, so both isolations show the same. */
    private static final int CHARS_MAX = Limits.PRINTED_BYTES_OF_CALL / 4;

    private final PrintStream out = System.out;
    private final PrintStream err = System.err;
    private final ByteArrayOutputStream recent = new ByteArrayOutputStream();

    PrintTap() {
        PrintStream tapped = new PrintStream(this, true, StandardCharsets.UTF_8);
        System.setOut(tapped);
        System.setErr(tapped);
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int from, int length) {
        recent.write(bytes, from, Math.min(length, Limits.PRINTED_BYTES_OF_CALL - recent.size()));
        out.write(bytes, from, length);
    }

    /** The beginning of what was printed since this was last asked. */
    synchronized String takeRecent() {
        String text = recent.toString(StandardCharsets.UTF_8);
        recent.reset();
        return text.length() <= CHARS_MAX ? text : text.substring(0, Harmless.endAt(text, CHARS_MAX)) + "...";
    }

    @Override
    public void close() {
        System.setOut(out);
        System.setErr(err);
    }
}
