package gossipkit.grading.remote.host.jdk;

import java.text.MessageFormat;
import java.util.Locale;

/** Prints a submission's log message to standard error. The line has no time in it, so reports are repeatable. */
final class LogLine {

    private LogLine() {}

    static void print(String level, String message, Throwable thrown) {
        SystemCalls.ERR.print(level + ": " + message + (thrown == null ? "" : ": " + thrown) + "\n");
    }

    /** Fills in {@code {0}} and the like. As in the JDK, a broken pattern is printed as it is. */
    static String format(String pattern, Object[] parameters) {
        if (pattern == null || parameters == null || parameters.length == 0) {
            return pattern;
        }
        try {
            return new MessageFormat(pattern, Locale.ROOT).format(parameters);
        } catch (IllegalArgumentException broken) {
            return pattern;
        }
    }
}
