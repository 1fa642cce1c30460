package gossipkit.grading.endtoend.releases;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Labs;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** What this kit offers on the command line, as lines that a later kit must have too. */
final class Offer {

    private Offer() {}

    /** Each command, exit status, and way to give an option or parameter: {@code kit grade --seed VALUE}. */
    static List<String> commands() {
        List<String> lines = new ArrayList<>();
        add("kit", Kit.commandLine(Equipment.ofKit()), lines);
        return lines.stream().sorted().toList();
    }

    private static void add(String name, CommandLine command, List<String> lines) {
        CommandSpec spec = command.getCommandSpec();
        lines.add(name);
        for (OptionSpec option : spec.options()) {
            for (String spelling : option.inherited() ? new String[0] : option.names()) {
                counts(option).forEach(count -> lines.add(name + " " + spelling + " VALUE".repeat(count)));
            }
        }
        spec.positionalParameters()
                .forEach(parameter -> counts(parameter)
                        .forEach(count -> lines.add(name + " parameter "
                                + parameter.index().min() + (count == 0 ? " left out" : " given"))));
        spec.usageMessage().exitCodeList().keySet().forEach(status -> lines.add(name + " exits with " + status));
        command.getSubcommands().forEach((word, subcommand) -> add(name + " " + word, subcommand, lines));
    }

    /** Whether it may have no value, or one. */
    private static IntStream counts(ArgSpec argument) {
        return IntStream.of(0, 1).filter(argument.arity()::contains);
    }

    /** Each check, as {@code LAB/ID}. */
    static List<String> checks() {
        return Labs.all().stream()
                .flatMap(lab -> CheckCatalogue.of(lab).checks().stream())
                .filter(check -> !check.hidden())
                .map(check -> check.lab() + "/" + check.id())
                .sorted()
                .toList();
    }
}
