package gossipkit.grading.remote.host.jdk;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Formatter;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Stands in for parts of {@link System}. A submission sees no environment, and no property but the separators and the
 * {@link TestProperties}.
 */
public final class SystemCalls {

    public static final PrintStream OUT = new SharedStream(() -> System.out);

    public static final PrintStream ERR = new SharedStream(() -> System.err);

    private static final Map<String, String> PROPERTIES =
            Map.of("line.separator", "\n", "file.separator", "/", "path.separator", ":");

    private SystemCalls() {}

    public static String getProperty(String key) {
        return getProperty(key, null);
    }

    public static String getProperty(String key, String otherwise) {
        return TestProperties.has(key) ? System.getProperty(key, otherwise) : PROPERTIES.getOrDefault(key, otherwise);
    }

    public static String getenv(String name) {
        Objects.requireNonNull(name, "name");
        return null;
    }

    public static boolean getBoolean(String key) {
        return TestProperties.has(key) && Boolean.getBoolean(key);
    }

    public static Integer getInteger(String key) {
        return getInteger(key, null);
    }

    public static Integer getInteger(String key, int otherwise) {
        return getInteger(key, Integer.valueOf(otherwise));
    }

    public static Integer getInteger(String key, Integer otherwise) {
        return TestProperties.has(key) ? Integer.getInteger(key, otherwise) : otherwise;
    }

    public static Long getLong(String key) {
        return getLong(key, null);
    }

    public static Long getLong(String key, long otherwise) {
        return getLong(key, Long.valueOf(otherwise));
    }

    public static Long getLong(String key, Long otherwise) {
        return TestProperties.has(key) ? Long.getLong(key, otherwise) : otherwise;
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
