package gossipkit.grading.core.base;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Quotes and wraps the commands that the kit prints, so that the user can paste them into a shell. */
public enum Shell {
    /** bash and zsh, also Git Bash on Windows. */
    POSIX("(?![~=])[A-Za-z0-9_./:=+@,~-]+") {
        @Override
        String quoted(String text) {
            return "'" + text.replace("'", "'\\''") + "'";
        }

        @Override
        String program(String path) {
            return word(path);
        }

        @Override
        public List<String> lines(String command, int columns) {
            List<String> lines = new ArrayList<>();
            String rest = command;
            while (rest.length() > columns) {
                lines.add(rest.substring(0, columns - 1) + "\\");
                rest = rest.substring(columns - 1);
            }
            lines.add(rest);
            return lines;
        }
    },

    /** What cmd and PowerShell have in common. In PowerShell, a word that begins with @ names a variable. */
    WINDOWS("(?![@~])[A-Za-z0-9_./\\\\:=+@,~-]+") {
        @Override
        String quoted(String text) {
            // A single backslash would escape the closing quote.
            return '"' + text.replace("\"", "\"\"").replaceFirst("\\\\+$", "$0$0") + '"';
        }

        /** PowerShell reads a leading quote as a string, not a command, so the quote opens after the first folder. */
        @Override
        String program(String path) {
            String windowsPath = path.replace('/', '\\');
            int first = windowsPath.indexOf('\\') + 1;
            return windowsPath.substring(0, first) + word(windowsPath.substring(first));
        }

        /** The two shells have no common way to continue a line. */
        @Override
        public List<String> lines(String command, int columns) {
            return command.length() <= columns ? List.of(command) : List.of();
        }
    };

    private final Pattern needsNoQuotes;

    Shell(String needsNoQuotes) {
        this.needsNoQuotes = Pattern.compile(needsNoQuotes);
    }

    /** The shell that the launcher names. Without a launcher, as under Maven, it is the usual one of this system. */
    static Shell ofUser() {
        String usual = OperatingSystem.WINDOWS.isCurrent() ? "windows" : "posix";
        return valueOf(System.getProperty("gossipkit.shell", usual).toUpperCase(Locale.ROOT));
    }

    /** An argument as a user would type it: quoted where the shell needs that, and safe to print. */
    public String word(String argument) {
        String safe = Harmless.line(argument, Harmless.CHARS_MAX);
        return needsNoQuotes.matcher(safe).matches() ? safe : quoted(safe);
    }

    /** Wraps a command into lines of that width that still run when pasted; empty if the shell cannot do that. */
    public abstract List<String> lines(String command, int columns);

    abstract String quoted(String text);

    /** Quotes a program's path as the first word of a command. */
    abstract String program(String path);
}
