package gossipkit.grading.endtoend.manual;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine;

/**
 * Runs many commands in one JVM, on the jars of a handout. Each line of input has the arguments of one, separated by
 * tabs. Each line of output has its status, and its errors.
 */
final class CommandRunner {

    private static final int USAGE = 2;

    private CommandRunner() {}

    public static void main(String[] none) throws IOException {
        PrintStream answers = System.out;
        Equipment equipment = Equipment.ofKit();
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            StringWriter err = new StringWriter();
            CommandLine kit = Kit.commandLine(equipment)
                    .setOut(new PrintWriter(new StringWriter()))
                    .setErr(new PrintWriter(err, true));
            int status = run(kit, line.split("\t"));
            answers.println(status + " " + err.toString().replaceAll("\\s+", " "));
        }
        System.exit(0);
    }

    private static int run(CommandLine kit, String[] arguments) {
        if (arguments[0].equals("node") || List.of(arguments).contains("--debug-port")) {
            // These commands wait for other programs on fixed ports, and have tests of their own.
            return parse(kit, arguments);
        }
        return arguments[0].equals("watch") ? watchOnce(kit, arguments) : kit.execute(arguments);
    }

    private static int parse(CommandLine kit, String[] arguments) {
        try {
            kit.parseArgs(arguments);
            return 0;
        } catch (CommandLine.ParameterException e) {
            kit.getErr().println(e.getMessage());
            return USAGE;
        }
    }

    private static int watchOnce(CommandLine kit, String[] arguments) {
        kit.setOut(new PrintWriter(new StringWriter() {
            @Override
            public void flush() {
                if (toString().contains("waiting for the next save")) {
                    Thread.currentThread().interrupt();
                }
            }
        }));
        int status = kit.execute(arguments);
        return Thread.interrupted() ? 0 : status;
    }
}
