package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.commonmark.node.FencedCodeBlock;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The commands on the pages exist. {@link TutorialIT} runs those that the README shows too. */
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

    @Test
    void thePropertyInTheReadmeIsOneOfTheChecks() {
        String checks =
                TextFile.read(KIT.resolve("tests/src/main/java/gossipkit/tests/swim/ClassicMistakeChecks.java"));

        assertThat(Markdown.read(README).all(FencedCodeBlock.class))
                .filteredOn(block -> block.getInfo().equals("java"))
                .singleElement()
                .satisfies(block -> assertThat(checks).containsIgnoringWhitespaces(block.getLiteral()));
    }

    @Test
    void theInputsOfTheReadmesCommandsExist() {
        assertThat(Pages.commands(README).stream().flatMap(List::stream))
                .filteredOn(word -> word.contains("/") && !word.startsWith("target/"))
                .isNotEmpty()
                .allSatisfy(path -> assertThat(KIT.resolve(path)).exists());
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
