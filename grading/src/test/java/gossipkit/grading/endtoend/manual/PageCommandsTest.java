package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** The commands on the pages exist, and those of the README work. {@link TutorialIT} runs those for the zip. */
class PageCommandsTest {

    private static final Path KIT = Checkout.KIT.root();
    private static final Path README = KIT.resolve("README.md");

    private final CommandLine kit = Kit.commandLine(Equipment.ofKit());

    @Test
    void everyCommandAndOptionOnAPageExists() throws IOException {
        for (Path page : Pages.of(KIT)) {
            assertThat(Pages.commands(page)).as(page.toString()).allSatisfy(this::assertExists);
            assertThat(Pages.zipCommands(page)).as(page.toString()).allSatisfy(this::assertExists);
        }
    }

    static List<List<String>> readmeCommands() {
        return Pages.commands(README);
    }

    @ParameterizedTest
    @MethodSource("readmeCommands")
    @Tag("exhaustive")
    void everyCommandOfTheReadmeWorks(List<String> words) {
        KitRun run = KitRun.of(words.toArray());

        boolean gradesAMistake = words.stream().anyMatch(word -> word.startsWith("mutant:"));
        assertThat(run.ending(gradesAMistake ? 1 : 0)).isNotBlank();
    }

    private void assertExists(List<String> words) {
        if (!words.get(0).startsWith("-")) {
            assertThat(kit.getSubcommands()).containsKey(words.get(0));
        }
        CommandLine command = kit;
        for (String word : words) {
            command = command.getSubcommands().getOrDefault(word, command);
            if (word.matches("--?[a-z][a-z-]*")) {
                assertThat(command.getCommandSpec().optionsMap().keySet()).contains(word);
            }
        }
    }
}
