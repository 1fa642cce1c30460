package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;

/** A command of the kit that has run in this process, and what it has printed. */
public record KitRun(int status, String out, String err) {

    public static KitRun of(Object... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = Kit.commandLine(Equipment.ofKit())
                .setOut(new PrintWriter(out))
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
