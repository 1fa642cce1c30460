package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.commonmark.node.FencedCodeBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
    @Tag("weekly")
    void theCommandsOfTheReadmeWorkInTheirOrder(@TempDir Path output) {
        Programs.requireSandbox();
        for (List<String> words : Pages.commands(README)) {
            KitRun run =
                    KitRun.of(words.stream().map(word -> resolved(word, output)).toArray());

            boolean gradesAMistake = words.get(0).equals("grade") && !words.contains("solution");
            assertThat(run.ending(gradesAMistake ? 1 : 0)).isNotBlank();
        }
        assertThat(List.of("handout/.github/workflows/grade.yml", "grades/class.html", "report/index.html"))
                .allSatisfy(file ->
                        assertThat(output.resolve("target").resolve(file)).isNotEmptyFile());
    }

    /** The README's paths start at the checkout, into which a test must not write. */
    private static String resolved(String word, Path output) {
        return word.contains("/")
                ? (word.startsWith("target/") ? output : KIT).resolve(word).toString()
                : word;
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
