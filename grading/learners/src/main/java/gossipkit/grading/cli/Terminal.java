package gossipkit.grading.cli;

import gossipkit.grading.report.text.Paint;
import gossipkit.grading.watch.LineWrap;
import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import org.jline.terminal.spi.SystemStream;
import org.jline.terminal.spi.TerminalProvider;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;

/** The output of a command. Its methods flush, so the two streams keep their order on a screen. */
public final class Terminal {

    private static final int COLUMNS_USUAL = 80;
    private static final int COLUMNS_MIN = 40;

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

    static boolean hasTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    /** Colours where picocli sees a terminal that shows them, and nobody has asked for none. */
    public Paint paint() {
        return Paint.onTerminal(command.commandLine().getColorScheme().ansi().enabled());
    }

    /** Paint with the width of the terminal. A file or a pipe has no width. */
    Paint fittedPaint() {
        return hasTerminal() ? paint().within(columns()) : paint();
    }

    /** Breaks the lines that are wider than the terminal. */
    String fitted(String text) {
        return hasTerminal() ? LineWrap.exceptCommands(text, fittedPaint()) : text;
    }

    /** Opening a whole JLine terminal would change its settings, which stops a command that runs in the background. */
    private static int columns() {
        try {
            int width = TerminalProvider.load("jni").systemStreamWidth(SystemStream.Output);
            return width > 0 ? Math.max(COLUMNS_MIN, width) : COLUMNS_USUAL;
        } catch (IOException | LinkageError noNativeLibrary) {
            return COLUMNS_USUAL;
        }
    }
}
