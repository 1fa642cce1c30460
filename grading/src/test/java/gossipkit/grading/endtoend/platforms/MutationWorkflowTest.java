package gossipkit.grading.endtoend.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.submission.Archives;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The manual's workflow for a course's repository. Each job gets a new checkout, and may have an empty cache. */
@Tag("ci")
@EnabledOnOs(OS.LINUX)
class MutationWorkflowTest {

    private static final String LAB = "course/labs/bank/";
    private static final String BASELINE = "mutation-baseline.json";

    @TempDir
    private Path runner;

    @Test
    void aPublicRepositoryStopsTheJobBeforeItShowsAnything() throws Exception {
        JsonNode workflow = workflowOfTheManual();

        Script job = Script.run(runner, commandOf(workflow), Map.of("PUBLIC", "true"));

        assertThat(workflow.findValue("PUBLIC").asString()).contains("!github.event.repository.private");
        assertThat(job.status()).isEqualTo(2);
        assertThat(job.lines()).singleElement().asString().startsWith("::error::Make this repository private");
    }

    @Test
    @Tag("weekly")
    void aWeakenedCheckFailsTheNextJobAndMarksTheNewSurvivor() throws Exception {
        Programs.require("unzip");
        JsonNode workflow = workflowOfTheManual();

        String strong = "assert Fee.of(100) == 0;";
        Path first = checkOut("first", strong, 1);
        assertThat(run(workflow, first, 1, "first"))
                .contains("\n::error ", "there is no baseline", "copy its " + BASELINE);
        String baseline = Files.readString(first.resolve("report/" + BASELINE));

        Path same = checkOut("same", strong, 1);
        Files.writeString(same.resolve("course/" + BASELINE), baseline);
        assertThat(run(workflow, same, 0, "empty")).contains("is not exceeded").doesNotContain("::");

        Path weightless = checkOut("weightless", strong, 0);
        Files.writeString(weightless.resolve("course/" + BASELINE), baseline);
        assertThat(run(workflow, weightless, 1, "first"))
                .contains("new survivor: Fee.of | ConditionalsBoundaryMutator", "the whole lab: ")
                .contains("PIT's mutants of the reference: from the cache, not run now");

        Path second = checkOut("second", "assert Fee.of(500) == 0;", 1);
        Files.writeString(second.resolve("course/" + BASELINE), baseline);
        assertThat(run(workflow, second, 1, "empty"))
                .containsOnlyOnce(
                        "\n::warning file=" + LAB + "project/src/money/Fee.java,line=4,title=bank%3A new survivor::");
        assertThat(second.resolve("summary.md"))
                .content()
                .startsWith("**Failed: --max-drop")
                .contains("Fee.java:4, `if (balance % 1000 < 100) {` becomes `if (balance % 1000 <= 100) {`");
        assertThat(second.resolve("course/" + BASELINE)).hasContent(baseline);
        assertThat(second.resolve("report/annotations.txt")).content().contains("balance %25 1000");
        assertThat(second.resolve("report/bank/badge.svg"))
                .content()
                .contains(" %<")
                .doesNotContain("100.0");
    }

    private static JsonNode workflowOfTheManual() throws Exception {
        String manual = Files.readString(Checkout.path("grading/docs/MUTATION-REPORTS.md"));
        return new ObjectMapper()
                .valueToTree(new Load(LoadSettings.builder().build())
                        .loadFromString(manual.split("```yaml")[1].split("```")[0]));
    }

    private static List<String> commandOf(JsonNode workflow) {
        return List.of("bash", "-ec", workflow.findValue("run").asString());
    }

    private Path checkOut(String name, String assertion, int weight) throws Exception {
        Path root = runner.resolve(name);
        Map.of(
                        ".git/HEAD",
                        "ref: refs/heads/main",
                        "course/course.yaml",
                        "name: Test",
                        LAB + "lab.yaml",
                        """
                        id: bank
                        title: Fee
                        passMark: 100
                        exercise:
                          class: Fee
                          imported: {files: {learner: [src], tests: [FeeTest.java]}}
                          items:
                            fee: {class: money.FeeTest, category: Core, points: 100, weights: {free: %d, fee: 1}}
                        """.formatted(weight),
                        LAB + "project/src/money/Fee.java",
                        """
                        package money;
                        public class Fee {
                            static int of(int balance) {
                                if (balance % 1000 < 100) {
                                    return 3;
                                }
                                return 0;
                            }
                        }
                        """,
                        LAB + "project/FeeTest.java",
                        "package money; import org.junit.jupiter.api.Test; class FeeTest { @Test void free() { "
                                + assertion + " } @Test void fee() { assert Fee.of(99) == 3; } }")
                .forEach((file, text) -> OutputFolder.writeFile(root.resolve(file), text));
        // This kit stands in for the launcher of the release.
        String launcher = KitProcess.command(List.of(), List.of()).stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" ", "exec ", " \"$@\""));
        Files.write(
                root.resolve("gossip-kit-1.zip"),
                Archives.zip(Map.of("gossip-kit-1/kit", launcher.getBytes(StandardCharsets.UTF_8))));
        return root;
    }

    private String run(JsonNode workflow, Path root, int exitCode, String cache) throws Exception {
        Script job = Script.run(
                root,
                commandOf(workflow),
                Map.of(
                        "GITHUB_STEP_SUMMARY",
                        "summary.md",
                        "XDG_CACHE_HOME",
                        runner.resolve("cache-" + cache).toString()));
        String log = String.join("\n", job.lines());
        assertThat(job.status()).as(log).isEqualTo(exitCode);
        return log;
    }
}
