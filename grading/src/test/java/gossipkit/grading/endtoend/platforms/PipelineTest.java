package gossipkit.grading.endtoend.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.instructor.publish.Platform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What runs in learners' own repositories. A shell script stands in for their kit. */
class PipelineTest {

    private static final String WORKFLOW = ".github/workflows/grade.yml";
    private static final String PIPELINE = ".gitlab-ci.yml";
    private static final String VERSION_FILE = "grading/jars/version.txt";

    @TempDir
    private Path repository;

    @BeforeEach
    void handOutTwoLabsInJava21() {
        Stream.of("grading/jars/kit.jar", "exercise/sets/README.md", "exercise/tides/README.md")
                .forEach(file -> OutputFolder.writeFile(repository.resolve(file), ""));
        OutputFolder.writeFile(repository.resolve(VERSION_FILE), KitVersion.text());
        OutputFolder.writeFile(repository.resolve("pom.xml"), "<maven.compiler.release>21</maven.compiler.release>");
    }

    @Test
    void aWorkflowTakesTheKitsJdkAlsoInAHandoutForAnOlderRelease() {
        KitRun.of("package", "github", "--lab=tides", "--out", repository).ending(0);
        KitRun.of("package", "gitlab", "--out", repository).ending(0);

        assertThat(repository.resolve(WORKFLOW)).content().contains("java-version: 25", "only=\"tides\"");
        assertThat(repository.resolve(PIPELINE)).content().contains("maven:3-eclipse-temurin-25");
    }

    @ParameterizedTest
    @CsvSource({"github, " + WORKFLOW, "gitlab, " + PIPELINE})
    void aHandoutOfAnEarlierReleaseMustBeUpdatedFirst(String platform, String file) {
        OutputFolder.writeFile(repository.resolve(VERSION_FILE), "2.0.0\n");

        assertThat(KitRun.of("package", platform, "--out", repository).ending(2))
                .contains("is older than this kit", "--update");
        assertThat(repository.resolve(file)).doesNotExist();
    }

    @Test
    void aLabThatTheHandoutLacksIsRefused() {
        assertThat(KitRun.of("package", "github", "--lab=seal", "--out", repository)
                        .ending(2))
                .contains("it has sets, tides");
    }

    @ParameterizedTest
    @CsvSource({
        ", true, '', 0",
        ", echo tides, tides, 0",
        ", echo sets tides, sets tides, 1",
        ", exit 2, '', 2",
        "tides, echo sets; echo tides, tides, 0",
        "tides, echo sets, '', 0",
        "sets, exit 2, '', 2"
    })
    @EnabledOnOs(OS.LINUX)
    void eachBegunLabIsGradedAndOnlyTheseCanFailTheJob(String only, String begun, String graded, int status)
            throws Exception {
        Path kit = Files.writeString(repository.resolve("grading/kit"), """
                #!/bin/sh
                if [ "$1" = labs ]; then %s; else echo "graded $2"; [ "$2" = tides ]; fi
                """.formatted(begun));
        assertThat(kit.toFile().setExecutable(false)).isTrue();

        for (Platform platform : List.of(Platform.GITHUB, Platform.GITLAB)) {
            Script job = run(platform.write(
                            Checkout.KIT,
                            new RecordedFolder(repository, new Backups()),
                            Labs.flagship(),
                            Optional.ofNullable(only),
                            Optional.empty())
                    .get(0));

            assertThat(job.status()).as(job.toString()).isEqualTo(status);
            assertThat(job.lines().stream()
                            .filter(line -> line.startsWith("graded "))
                            .map(line -> line.split(" ")[1])
                            .collect(Collectors.joining(" ")))
                    .isEqualTo(graded);
        }
    }

    private Script run(String file) throws Exception {
        Object yaml =
                new Load(LoadSettings.builder().build()).loadFromString(Files.readString(repository.resolve(file)));
        JsonNode tree = new ObjectMapper().valueToTree(yaml);
        JsonNode script = file.equals(WORKFLOW) ? tree.findValues("run").getLast() : tree.at("/grade/script/0");
        return Script.run(
                repository,
                List.of("bash", "-ec", script.asString()),
                Map.of("RUNNER_TEMP", "temp", "GITHUB_STEP_SUMMARY", "summary.md"));
    }
}
