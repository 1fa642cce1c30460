package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import picocli.CommandLine;

/** A command of the kit that has run in this process, and what it has printed. */
public record KitRun(int status, String out, String err) {

    public static KitRun of(Object... arguments) {
        return run(Kit.commandLine(Equipment.ofKit()), arguments);
    }

    /** Runs a command that only a platform's package has. */
    public static KitRun ofCommand(Subcommand command, Object... arguments) {
        return run(new CommandLine(command.using(Equipment.ofKit())), arguments);
    }

    private static KitRun run(CommandLine kit, Object... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = kit.setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
        return new KitRun(status, text(out), text(err));
    }

    private static String text(StringWriter printed) {
        return printed.toString().replace(System.lineSeparator(), "\n");
    }

    /** What it has printed, if it ended with that status. */
    public String ending(int expected) {
        assertThat(status).as(out + err).isEqualTo(expected);
        return out + err;
    }
}
