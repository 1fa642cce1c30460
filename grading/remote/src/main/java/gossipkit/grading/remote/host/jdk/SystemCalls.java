package gossipkit.grading.remote.host.jdk;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Formatter;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Stands in for parts of {@link System}. A submission sees no environment, and no property but the separators. */
public final class SystemCalls {

    public static final PrintStream OUT = new SharedStream(() -> System.out);

    public static final PrintStream ERR = new SharedStream(() -> System.err);

    private static final Map<String, String> PROPERTIES =
            Map.of("line.separator", "\n", "file.separator", "/", "path.separator", ":");

    private SystemCalls() {}

    public static String getProperty(String key) {
        return PROPERTIES.get(key);
    }

    public static String getProperty(String key, String otherwise) {
        return PROPERTIES.getOrDefault(key, otherwise);
    }

    public static String getenv(String name) {
        Objects.requireNonNull(name, "name");
        return null;
    }

    public static boolean getBoolean(String key) {
        return false;
    }

    public static Integer getInteger(String key) {
        return null;
    }

    public static Integer getInteger(String key, int otherwise) {
        return otherwise;
    }

    public static Integer getInteger(String key, Integer otherwise) {
        return otherwise;
    }

    public static Long getLong(String key) {
        return null;
    }

    public static Long getLong(String key, long otherwise) {
        return otherwise;
    }

    public static Long getLong(String key, Long otherwise) {
        return otherwise;
    }

    public static System.Logger getLogger(String name) {
        return new PrintingSystemLogger(Objects.requireNonNull(name, "name"));
    }

    /** All members print to this stream, so none may close it or see the state that another left. */
    private static final class SharedStream extends PrintStream {

        SharedStream(Supplier<PrintStream> real) {
            super(new Forwarding(real), true, StandardCharsets.UTF_8);
        }

        /** The JDK would keep one formatter for all calls, and hand it to any {@code Formattable}. */
        @Override
        public PrintStream format(Locale locale, String format, Object... arguments) {
            new Formatter(this, locale).format(format, arguments);
            return this;
        }

        @Override
        public PrintStream format(String format, Object... arguments) {
            return format(Locale.getDefault(Locale.Category.FORMAT), format, arguments);
        }

        @Override
        public void close() {
            flush();
        }

        @Override
        public boolean checkError() {
            return false;
        }
    }

    /** The grader replaces the real streams for each run, so they are looked up for each write. */
    private static final class Forwarding extends OutputStream {

        private final Supplier<PrintStream> real;

        Forwarding(Supplier<PrintStream> real) {
            this.real = real;
        }

        @Override
        public void write(int value) {
            real.get().write(value);
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            real.get().write(bytes, from, length);
        }

        @Override
        public void flush() {
            real.get().flush();
        }
    }
}
