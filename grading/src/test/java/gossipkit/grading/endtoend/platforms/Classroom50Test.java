package gossipkit.grading.endtoend.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.instructor.publish.Platform;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tukaani.xz.XZInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The bundle, run as the runner of Classroom 50 runs it. Compressing it takes minutes. */
@Tag("weekly")
@DisabledOnOs(OS.WINDOWS)
class Classroom50Test {

    private static final Map<String, String> RUNNER = Map.of(
            "CLASSROOM",
            "systems",
            "ASSIGNMENT",
            "news",
            "SUBMISSION_TAG",
            "submit/1",
            "COMMIT_URL",
            "https://example.org/commit",
            "RELEASE_URL",
            "https://example.org/release",
            "REVIEW_URL",
            "https://example.org/review");

    @TempDir
    static Path bundle;

    @TempDir
    private Path checkout;

    @BeforeAll
    static void pack() {
        Platform.CLASSROOM50.write(
                Checkout.KIT,
                new RecordedFolder(bundle, new Backups()),
                Labs.of("rumour"),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void pointsAreWholeNumbersAndTheScoreIsLimitedWithoutAPass() throws Exception {
        new Subjects()
                .find("rumour")
                .files()
                .forEach(new OutputFolder(new KitFolder(checkout).exercise(Labs.of("rumour")))::write);
        // A web upload puts the learner's files into the top folder, and leaves the starter where it is.
        OutputFolder sources = new OutputFolder(checkout);
        KnownMutant classic = KnownMutants.of(
                        Labs.of("rumour"), Equipment.ofKit().mutants().get())
                .get(0);
        new Subjects().find("mutant:" + classic.id()).files().forEach(sources::write);

        JsonNode result = result();

        assertThat(result.get("schema").asString()).isEqualTo("classroom50/result/v1");
        assertThat(result.get("assignment").asString()).isEqualTo("news");
        assertThat(Instant.parse(result.get("datetime").asString())).isAfter(Instant.EPOCH);
        assertThat(result.get("max-score").intValue()).isEqualTo(1_000);
        assertThat(result.findValues("score")).allMatch(JsonNode::isInt);
        int sum = result.get("tests").findValues("score").stream()
                .mapToInt(JsonNode::intValue)
                .sum();
        assertThat(result.get("score").intValue())
                .isEqualTo(10 * (Labs.of("rumour").passMark() - 1))
                .isLessThan(sum);
        assertThat(checkout.resolve("release-body.md"))
                .content()
                .startsWith("# not passed: " + new Points(sum))
                .contains("the limit without a pass");
    }

    @Test
    void neitherAForgedResultNorTheClassOfAnotherLabEarnsAnything() throws Exception {
        Files.writeString(checkout.resolve("result.json"), "{\"score\": 1000}");
        new Subjects().find("solution:versions").files().forEach(new OutputFolder(checkout)::write);

        assertThat(result().get("score").intValue()).isZero();
        assertThat(checkout.resolve("release-body.md")).content().contains("no RumourProtocol.java");
    }

    @Test
    void theBundleHasNothingSecretAndFitsTheRunnersLimit() throws IOException {
        List<String> names = new ArrayList<>();
        addNamesIn(Files.readAllBytes(bundle.resolve("gossip-kit.zip")), names);

        assertThat(names)
                .contains("gossipkit/tests/rumour/lab.yaml")
                .noneMatch(
                        name -> name.matches(".*hidden-seed|gossipkit/(solution|mutants|tests/\\w+/(hidden|viva))/.*"));
        assertThat(Platform.CLASSROOM50.isPublic()).isTrue();
        assertThat(Files.size(bundle.resolve("gossip-kit.zip"))).isLessThan(10_000_000);
    }

    private static void addNamesIn(byte[] zip, List<String> names) throws IOException {
        try (ZipInputStream entries = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                names.add(entry.getName());
                if (entry.getName().endsWith(".xz")) {
                    addNamesIn(new XZInputStream(entries).readAllBytes(), names);
                } else if (entry.getName().endsWith(".jar")) {
                    addNamesIn(entries.readAllBytes(), names);
                }
            }
        }
    }

    private JsonNode result() throws Exception {
        Script script = Script.run(
                checkout,
                List.of(
                        Programs.require("python3").toString(),
                        bundle.resolve("autograder.py").toString()),
                RUNNER);
        assertThat(script.status()).as(script.lines().toString()).isZero();
        return new JsonMapper().readTree(checkout.resolve("result.json").toFile());
    }
}
