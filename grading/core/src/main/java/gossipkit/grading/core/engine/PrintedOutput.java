package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.remote.host.Printed;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Takes what the subject prints, up to a limit, while it is open: standard output belongs to the report. */
public final class PrintedOutput implements AutoCloseable {

    private static final int BYTES_MAX = 10_000;

    /** Keeps one byte too many, which shows that there was more. */
    private final Printed printed;

    private final BooleanSupplier isOfSubject;

    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private final ByteArrayOutputStream visible = new ByteArrayOutputStream();

    /** Takes all that is printed. */
    public PrintedOutput() {
        this(() -> true);
    }

    /** Drops what the checks print. Keeps everything if the checks run in the subject's process. */
    public PrintedOutput(Lab lab) {
        this(() -> RunKind.of(lab).runsBesideSubject() || GuardedObject.isInCall());
    }

    private PrintedOutput(BooleanSupplier isOfSubject) {
        this.isOfSubject = isOfSubject;
        this.printed = new Printed(BYTES_MAX + 1, OutputStream.nullOutputStream(), isOfSubject);
    }

    /** Runs checks. The output of visible ones has a limit of its own, so that not even its length depends on hidden ones. */
    <T> T during(List<CheckInfo> checks, Supplier<T> run) {
        if (checks.stream().anyMatch(CheckInfo::hidden)) {
            return run.get();
        }
        Printed copy = new Printed(BYTES_MAX + 1 - visible.size(), printed, isOfSubject);
        try {
            return run.get();
        } finally {
            copy.uninstall();
            visible.writeBytes(copy.takeRecent());
        }
    }

    /** What was printed {@link #during} visible checks. */
    String visibleText() {
        return textOf(visible);
    }

    /** What was printed so far, as it came: not yet safe to print. */
    public String text() {
        kept.writeBytes(printed.takeRecent());
        return textOf(kept);
    }

    private static String textOf(ByteArrayOutputStream kept) {
        String text = new String(kept.toByteArray(), 0, Math.min(kept.size(), BYTES_MAX), StandardCharsets.UTF_8);
        return text.replace(System.lineSeparator(), "\n") + (kept.size() > BYTES_MAX ? "\n... and more" : "");
    }

    @Override
    public void close() {
        printed.uninstall();
    }
}
