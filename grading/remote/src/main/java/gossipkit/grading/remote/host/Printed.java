package gossipkit.grading.remote.host;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;

/** Takes the place of both standard streams, and keeps what is printed up to a limit. */
public final class Printed extends OutputStream {

    private final PrintStream out = System.out;
    private final PrintStream err = System.err;
    private final ByteArrayOutputStream recent = new ByteArrayOutputStream();
    private final int bytesMax;
    private final OutputStream echo;
    private final BooleanSupplier isWanted;
    private long taken;

    /**
     * Starts to capture.
     *
     * @param bytesMax how much it keeps in all; after that it keeps the beginning of what each call prints
     * @param echo also gets all that is printed
     */
    public Printed(int bytesMax, OutputStream echo) {
        this(bytesMax, echo, () -> true);
    }

    /** @param isWanted whether to keep what is being printed now */
    public Printed(int bytesMax, OutputStream echo, BooleanSupplier isWanted) {
        this.isWanted = isWanted;
        this.bytesMax = bytesMax;
        this.echo = echo;
        PrintStream stream = new PrintStream(this, true, StandardCharsets.UTF_8);
        System.setOut(stream);
        System.setErr(stream);
    }

    /** Captures what a submission prints in a host, whose standard output is the pipe. */
    public static Printed install() {
        return new Printed(Limits.PRINTED_BYTES, nullOutputStream());
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b});
    }

    @Override
    public synchronized void write(byte[] bytes, int from, int length) throws IOException {
        int room = Math.min(length, room());
        if (room > 0 && isWanted.getAsBoolean()) {
            taken += room;
            recent.write(bytes, from, room);
        }
        echo.write(bytes, from, length);
    }

    private int room() {
        return (int) Math.max(bytesMax - taken, Limits.PRINTED_BYTES_OF_CALL - recent.size());
    }

    /** What was printed since this was last asked. */
    public synchronized byte[] takeRecent() {
        byte[] bytes = recent.toByteArray();
        recent.reset();
        return bytes;
    }

    /** Puts the earlier streams back. Closing does not, since code under test may close its standard output. */
    public void uninstall() {
        System.setOut(out);
        System.setErr(err);
    }
}
