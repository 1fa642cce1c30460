package gossipkit.grading.remote.host.jdk;

import java.util.Objects;
import java.util.logging.Level;

/**
 * Stands in for {@link java.util.logging.Handler} and {@link java.util.logging.ConsoleHandler}. Only its level counts:
 * a submission's handlers and formatters never get a log record, because that holds the real time.
 */
public class PrintingHandler {

    private Level level = Level.INFO;

    public Level getLevel() {
        return level;
    }

    public void setLevel(Level newLevel) {
        level = Objects.requireNonNull(newLevel, "level");
    }

    public void setFormatter(Format format) {
        Objects.requireNonNull(format, "formatter");
    }

    public void flush() {
        SystemCalls.ERR.flush();
    }

    public void close() {
        flush();
    }

    /** Stands in for {@link java.util.logging.Formatter} and {@link java.util.logging.SimpleFormatter}. */
    public static class Format {}
}
