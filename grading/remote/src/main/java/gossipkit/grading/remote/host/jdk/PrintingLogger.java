package gossipkit.grading.remote.host.jdk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.logging.Level;

/**
 * Stands in for {@link java.util.logging.Logger}, with the same methods. Each member has its own loggers, and all that
 * they do is print. The JDK's log manager is never started.
 */
public class PrintingLogger {

    private static final String ROOT = "";

    private final String name;
    private final List<PrintingHandler> handlers = new ArrayList<>();
    private Level level;
    private boolean useParentHandlers = true;

    private PrintingLogger(String name) {
        this.name = name;
        if (ROOT.equals(name)) {
            handlers.add(new PrintingHandler());
            level = Level.INFO;
        }
    }

    public static PrintingLogger getLogger(String name) {
        return MemberJvm.current().loggers().computeIfAbsent(Objects.requireNonNull(name, "name"), PrintingLogger::new);
    }

    public static PrintingLogger getGlobal() {
        return getLogger("global");
    }

    public static PrintingLogger getAnonymousLogger() {
        return new PrintingLogger(null);
    }

    public String getName() {
        return name;
    }

    public PrintingLogger getParent() {
        if (ROOT.equals(name)) {
            return null;
        }
        Map<String, PrintingLogger> loggersByName = MemberJvm.current().loggers();
        for (int dot = name == null ? -1 : name.lastIndexOf('.'); dot > 0; dot = name.lastIndexOf('.', dot - 1)) {
            PrintingLogger parent = loggersByName.get(name.substring(0, dot));
            if (parent != null) {
                return parent;
            }
        }
        return getLogger(ROOT);
    }

    public Level getLevel() {
        return level;
    }

    public void setLevel(Level newLevel) {
        level = newLevel;
    }

    public boolean isLoggable(Level wanted) {
        if (level == null && !ROOT.equals(name)) {
            return getParent().isLoggable(wanted);
        }
        return meetsThreshold(wanted, Objects.requireNonNullElse(level, Level.INFO));
    }

    private static boolean meetsThreshold(Level wanted, Level threshold) {
        return threshold != Level.OFF && wanted.intValue() >= threshold.intValue();
    }

    public boolean getUseParentHandlers() {
        return useParentHandlers;
    }

    public void setUseParentHandlers(boolean use) {
        useParentHandlers = use;
    }

    public PrintingHandler[] getHandlers() {
        return handlers.toArray(PrintingHandler[]::new);
    }

    public void addHandler(PrintingHandler handler) {
        handlers.add(Objects.requireNonNull(handler, "handler"));
    }

    public void removeHandler(PrintingHandler handler) {
        handlers.remove(handler);
    }

    private boolean hasHandlerFor(Level wanted) {
        return handlers.stream().anyMatch(handler -> meetsThreshold(wanted, handler.getLevel()))
                || useParentHandlers && !ROOT.equals(name) && getParent().hasHandlerFor(wanted);
    }

    public void log(Level wanted, Throwable thrown, Supplier<String> message) {
        if (isLoggable(wanted)) {
            String text = message.get();
            if (hasHandlerFor(wanted)) {
                LogLine.print(wanted.getName(), text, thrown);
            }
        }
    }

    public void log(Level wanted, Supplier<String> message) {
        log(wanted, (Throwable) null, message);
    }

    public void log(Level wanted, String message) {
        log(wanted, () -> message);
    }

    public void log(Level wanted, String message, Throwable thrown) {
        log(wanted, thrown, () -> message);
    }

    public void log(Level wanted, String pattern, Object parameter) {
        log(wanted, pattern, new Object[] {parameter});
    }

    public void log(Level wanted, String pattern, Object[] parameters) {
        log(wanted, () -> LogLine.format(pattern, parameters));
    }

    public void logp(Level wanted, String type, String method, String message) {
        log(wanted, message);
    }

    public void logp(Level wanted, String type, String method, Supplier<String> message) {
        log(wanted, message);
    }

    public void logp(Level wanted, String type, String method, String pattern, Object parameter) {
        log(wanted, pattern, parameter);
    }

    public void logp(Level wanted, String type, String method, String pattern, Object[] parameters) {
        log(wanted, pattern, parameters);
    }

    public void logp(Level wanted, String type, String method, String message, Throwable thrown) {
        log(wanted, message, thrown);
    }

    public void logp(Level wanted, String type, String method, Throwable thrown, Supplier<String> message) {
        log(wanted, thrown, message);
    }

    public void severe(String message) {
        log(Level.SEVERE, message);
    }

    public void severe(Supplier<String> message) {
        log(Level.SEVERE, message);
    }

    public void warning(String message) {
        log(Level.WARNING, message);
    }

    public void warning(Supplier<String> message) {
        log(Level.WARNING, message);
    }

    public void info(String message) {
        log(Level.INFO, message);
    }

    public void info(Supplier<String> message) {
        log(Level.INFO, message);
    }

    public void config(String message) {
        log(Level.CONFIG, message);
    }

    public void config(Supplier<String> message) {
        log(Level.CONFIG, message);
    }

    public void fine(String message) {
        log(Level.FINE, message);
    }

    public void fine(Supplier<String> message) {
        log(Level.FINE, message);
    }

    public void finer(String message) {
        log(Level.FINER, message);
    }

    public void finer(Supplier<String> message) {
        log(Level.FINER, message);
    }

    public void finest(String message) {
        log(Level.FINEST, message);
    }

    public void finest(Supplier<String> message) {
        log(Level.FINEST, message);
    }

    public void entering(String type, String method) {
        finer("ENTRY " + method);
    }

    public void entering(String type, String method, Object parameter) {
        finer(() -> "ENTRY " + method + " " + parameter);
    }

    public void entering(String type, String method, Object[] parameters) {
        finer(() -> "ENTRY " + method + " " + Arrays.toString(parameters));
    }

    public void exiting(String type, String method) {
        finer("RETURN " + method);
    }

    public void exiting(String type, String method, Object result) {
        finer(() -> "RETURN " + method + " " + result);
    }

    public void throwing(String type, String method, Throwable thrown) {
        log(Level.FINER, "THROW " + method, thrown);
    }
}
