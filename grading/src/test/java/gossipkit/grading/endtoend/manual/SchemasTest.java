package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.report.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.commonmark.node.FencedCodeBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The schemas describe the kit's YAML files and printed JSON. Tests that write other JSON validate it themselves. */
class SchemasTest {

    private static final String LAB_FILE = "tests/src/main/resources/gossipkit/tests/%s/lab.yaml";
    private static final String TEMPLATES =
            "grading/instructor/src/main/resources/gossipkit/grading/instructor/authoring";

    @Test
    void everyKeyHasADescription() throws IOException {
        try (Stream<Path> files = Files.list(Schemas.FOLDER)) {
            for (Path file : files.toList()) {
                assertDescribed(new JsonMapper().readTree(file.toFile()));
            }
        }
    }

    private static void assertDescribed(JsonNode node) {
        assertThat(node.path("properties")).allMatch(key -> key.has("description"));
        node.forEach(SchemasTest::assertDescribed);
    }

    @Test
    void anUndocumentedKeyIsRejected() {
        assertThatThrownBy(() -> Schemas.assertValid("course", Schemas.yamlToJson("labs: {sets: {colour: red}}")))
                .hasMessageContaining("colour");
    }

    @Test
    void theFilesOfEachLabAreValid() {
        for (Lab lab : Checkout.labsOfTheCourse()) {
            Schemas.assertValid(Checkout.path(LAB_FILE.formatted(lab)));
            Schemas.assertValid(Checkout.KIT.instructions(lab).resolve("quiz-answers.json"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "protocol"})
    void aNewLabIsValidAndPointsEditorsToItsSchema(String kind) {
        String yaml = TextFile.read(Checkout.path(TEMPLATES).resolve(kind).resolve(LAB_FILE.formatted("@lab@")));

        Schemas.assertValid("lab", Schemas.yamlToJson(yaml.replace("@", "")));
        assertThat(Checkout.path(LAB_FILE.formatted("tides"))
                        .resolveSibling(schemaOf(yaml))
                        .normalize())
                .isEqualTo(Schemas.FOLDER.resolve("lab.schema.json"));
    }

    @Test
    void aNewCourseIsValidAndPointsEditorsToItsSchema(@TempDir Path folder) {
        KitRun.of("course", "new", folder).ending(0);

        Path settings = folder.resolve("course.yaml");
        Schemas.assertValid(settings);
        assertThat(folder.resolve(schemaOf(TextFile.read(settings))))
                .hasSameTextualContentAs(Schemas.FOLDER.resolve("course.schema.json"));
    }

    @Test
    void aNewCourseShowsTheShortLabInACommentThatCanBeSwitchedOn(@TempDir Path folder) {
        KitRun.of("course", "new", folder).ending(0);
        String settings = TextFile.read(folder.resolve("course.yaml"));

        assertThat(settings).containsOnlyOnce("# rules: page");
        assertThat(Schemas.yamlToJson(settings.replace("# rules: page", "rules: page")))
                .asString()
                .containsPattern("\"swim\"\\s*:\\s*\\{\\s*\"rules\"\\s*:\\s*\"page\"");
    }

    private static String schemaOf(String yaml) {
        return yaml.lines().findFirst().orElseThrow().replace("# yaml-language-server: $schema=", "");
    }

    @Test
    void theCoursesInTheManualAreValid() throws IOException {
        assertThat(Pages.ofManual(Checkout.KIT.root()))
                .flatMap(page -> Markdown.read(page).all(FencedCodeBlock.class))
                .filteredOn(block ->
                        block.getInfo().equals("yaml") && block.getLiteral().contains("labs:"))
                .isNotEmpty()
                .allSatisfy(block -> Schemas.assertValid("course", Schemas.yamlToJson(block.getLiteral())));
    }

    @ParameterizedTest
    @Tag("ci")
    @CsvSource(delimiter = '|', textBlock = """
            card             | pack --lab swim
            simulate         | simulate solution --nodes 4 --crash 1@2s --for 8s --json
            simulate         | simulate solution --sites a=2,b=2 --crash 1@2s --for 8s --json
            simulate         | simulate solution:quorum --json
            simulate-compare | simulate solution --sites a=2,b=2 --compare fanout=1,2 --seeds 1 --for 5s --json
            """)
    void whatACommandPrintsIsValid(String schema, String command) {
        Schemas.assertValid(schema, KitRun.of((Object[]) command.split(" ")).ending(0));
    }
}
