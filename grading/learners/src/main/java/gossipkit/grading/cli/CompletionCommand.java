package gossipkit.grading.cli;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;

/** {@code kit completion}: prints a shell script for Tab completion. */
@Command(
        name = "completion",
        description = {
            "Print a script with which the Tab key completes commands and options.",
            "Put this line into ~/.bashrc or ~/.zshrc: source <(kit completion)",
            "That line starts Java in each new shell. To avoid the wait, save the script in a file and source that. Save it again after an upgrade."
        })
final class CompletionCommand extends Subcommand {

    private enum Shell {
        BASH,
        ZSH
    }

    @Parameters(paramLabel = "SHELL", arity = "0..1", description = "bash or zsh. One script serves both.")
    private Shell shell;

    @Override
    protected ExitStatus execute() {
        // The command line that is running knows only this command.
        CommandLine kit = Kit.commandLine(equipment);
        List<String> labs = Labs.all().stream().map(Lab::id).toList();
        kit.getSubcommands().values().forEach(command -> offerLabs(command.getCommandSpec(), labs));
        terminal.print(AutoComplete.bash("kit", kit));
        return ExitStatus.OK;
    }

    private static void offerLabs(CommandSpec command, List<String> labs) {
        for (OptionSpec option : List.copyOf(command.options())) {
            if (option.paramLabel().equals("LAB")) {
                command.remove(option);
                command.addOption(option.toBuilder().completionCandidates(labs).build());
            }
        }
    }
}
