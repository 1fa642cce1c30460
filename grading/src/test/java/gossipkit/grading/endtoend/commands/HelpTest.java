package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.KitCommand;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.OptionSpec;

/** What {@code -h} shows for each command. */
class HelpTest {

    private static final Pattern OPTION = Pattern.compile("(?m)^ {2}(?:-h, | {4})(--[a-z-]+)");

    private final CommandLine kit = Kit.commandLine(Equipment.ofKit());

    @Test
    void eachCommandHasExamplesThatParse() {
        String launcher = "  " + KitCommand.of() + " ";
        assertThat(withSubcommands(kit)).allSatisfy(command -> {
            List<String> examples = command.getUsageMessage(Ansi.OFF)
                    .lines()
                    .filter(line -> line.startsWith(launcher))
                    // The kit takes --course out of a command line before it parses that.
                    .map(line -> line.substring(launcher.length()).replace(" --course ../course", ""))
                    .toList();

            assertThat(examples).as(command.getCommandName()).isNotEmpty();
            for (String example : examples) {
                // The user types the placeholders of collect.
                assertThat(example).doesNotContainPattern("\\{(?!login}|team})");
                assertThat(kit.parseArgs(example.split(" ")).asCommandLineList())
                        .contains(command);
            }
        });
    }

    @Test
    void eachOptionIsListedOnce() {
        assertThat(withSubcommands(kit)).allSatisfy(command -> {
            List<OptionSpec> listed = OPTION.matcher(command.getUsageMessage(Ansi.OFF))
                    .results()
                    .map(match -> command.getCommandSpec().findOption(match.group(1)))
                    .toList();

            assertThat(listed)
                    .as(command.getCommandName())
                    .containsExactlyInAnyOrderElementsOf(command.getCommandSpec().options().stream()
                            .filter(option -> !option.hidden())
                            .toList());
        });
    }

    @Test
    void aLongCommandListsItsUsualOptionsFirst() {
        assertThat(KitRun.of("batch", "-h").ending(0))
                .containsSubsequence("[OPTIONS] DIR", "Usual options:", "--roster=", "Late work:", "--late=", "--help");
    }

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream()
                        .filter(one -> !one.getCommandSpec().usageMessage().hidden())
                        .flatMap(HelpTest::withSubcommands));
    }
}
