package gossipkit.grading.cli;

import gossipkit.grading.report.text.Paint;
import java.io.Console;
import java.io.PrintWriter;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;

/** The output of a command. Its methods flush, so the two streams keep their order on a screen. */
public final class Terminal {

    private final CommandSpec command;

    Terminal(CommandSpec command) {
        this.command = command;
    }

    public PrintWriter out() {
        return command.commandLine().getOut();
    }

    public PrintWriter err() {
        return command.commandLine().getErr();
    }

    public void print(String text) {
        out().append(text).flush();
    }

    public void println(Object line) {
        print(line + System.lineSeparator());
    }

    /** Prints a message of the kit on standard error. */
    public void notice(String text) {
        ErrorLine.notice(text, err());
    }

    /** A line that counts those things until it is closed. */
    public ProgressLine progress(String what) {
        return new ProgressLine(err(), what);
    }

    /** Whether a person watches the output as it comes. Colours do not tell: users turn them off, and CI services on. */
    boolean isInteractive() {
        return command.commandLine().getColorScheme().ansi() == Ansi.ON || hasTerminal();
    }

    /** Java 22 to 24 have a console even if the streams are redirected. */
    private static boolean hasTerminal() {
        Console console = System.console();
        try {
            return console != null
                    && (boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException beforeJava22) {
            return true;
        }
    }

    /** Colours where picocli sees a terminal that shows them, and nobody has asked for none. */
    public Paint paint() {
        return Paint.onTerminal(command.commandLine().getColorScheme().ansi().enabled());
    }
}
