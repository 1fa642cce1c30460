package gossipkit.grading.cli;

import gossipkit.grading.report.text.Paint;
import picocli.CommandLine.Model.CommandSpec;

/** What a command may do where its user reads it. */
public final class Terminal {

    private Terminal() {}

    /** Colours where picocli sees a terminal that shows them, and nobody has asked for none. */
    public static Paint paint(CommandSpec spec) {
        return Paint.onTerminal(spec.commandLine().getColorScheme().ansi().enabled());
    }
}
