package gossipkit.grading.remote.host.jdk;

import java.util.ResourceBundle;

/** Stands in for the result of {@link System#getLogger}. Like the JDK's, it prints from the level INFO on. */
record PrintingSystemLogger(String name) implements System.Logger {

    @Override
    public String getName() {
        return name;
    }

    @Override
    public boolean isLoggable(Level level) {
        return level.getSeverity() >= Level.INFO.getSeverity();
    }

    @Override
    public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
        if (isLoggable(level)) {
            LogLine.print(level.getName(), message, thrown);
        }
    }

    @Override
    public void log(Level level, ResourceBundle bundle, String pattern, Object... parameters) {
        if (isLoggable(level)) {
            LogLine.print(level.getName(), LogLine.format(pattern, parameters), null);
        }
    }
}
