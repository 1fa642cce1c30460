package gossipkit.grading.endtoend.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.publish.Platform;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The autograder is unpacked and called as Gradescope does it: by root, in a container without a network. */
@DisabledOnOs(OS.WINDOWS)
@Tag("ci")
class GradescopeTest {

    private static final Lab LAB = Labs.of("versions");
    private static final String SECRET = "tinker tailor soldier";

    @TempDir
    private static Path autograder;

    @BeforeAll
    static void upload() throws IOException {
        Programs.requireSandbox();
        Path source = Files.createDirectory(autograder.resolve("source"));
        UnpackedKit.of(Platform.GRADESCOPE, LAB, source, Optional.of(SECRET));
        Files.copy(
                source.resolve("run_autograder"),
                autograder.resolve("run_autograder"),
                StandardCopyOption.COPY_ATTRIBUTES);
        Files.setPosixFilePermissions(autograder, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @BeforeEach
    void handInNothing() throws IOException {
        new TemporaryFolder(autograder.resolve("submission")).close();
        new TemporaryFolder(autograder.resolve("results")).close();
        Files.createDirectory(autograder.resolve("submission"));
    }

    @Test
    void gradesWhatIsHandedInAndKeepsTheKitAndItsSecretToItself() throws Exception {
        handInTheReference();

        assertThat(run().status()).isZero();

        JsonNode results = results();
        assertThat(results.get("score").asDouble())
                .as(results.get("output").asString())
                .isEqualTo(100);
        assertThat(results.get("tests")).hasSize(LAB.exercise().items().size());
        assertThat(results.toString()).contains("hidden seed").doesNotContain(SECRET);

        // Submissions run as another user.
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(autograder)))
                .isEqualTo("rwx------");
        Path secret = autograder.resolve("source/kit/hidden-seed");
        assertThat(secret).hasContent(SECRET);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)))
                .isEqualTo("rw-------");
    }

    @Test
    void aFaultOfTheGraderIsNoResult() throws Exception {
        handInTheReference();
        Path script = autograder.resolve("source/kit/grade.sh");
        Path away = Files.move(script, script.resolveSibling("away"));

        assertThat(run().status()).isNotZero();

        assertThat(autograder.resolve("results")).doesNotExist();
        Files.move(away, script);
    }

    @Test
    void hasNeitherMutantsNorTheReference() throws IOException {
        try (Stream<Path> files = Files.walk(autograder.resolve("source/kit/grading/lib"))) {
            assertThat(files.filter(Files::isRegularFile)).isNotEmpty().allSatisfy(jar -> {
                try (FileSystem open = FileSystems.newFileSystem(jar)) {
                    assertThat(open.getPath("gossipkit/mutants")).doesNotExist();
                    assertThat(open.getPath("gossipkit/solution")).doesNotExist();
                }
            });
        }
        assertThat(autograder.resolve("source/setup.sh")).isExecutable();
    }

    private void handInTheReference() throws IOException {
        try (Stream<Path> sources = Files.list(KitFolder.find().solution(LAB))) {
            for (Path source : sources.toList()) {
                String text = Files.readString(source).replace("gossipkit.solution.", "gossipkit.exercise.");
                Files.writeString(autograder.resolve("submission").resolve(source.getFileName()), text);
            }
        }
    }

    private Script run() throws Exception {
        List<String> command = new ArrayList<>(Script.inAContainer(autograder, "/autograder"));
        String root = command.isEmpty() ? autograder.toString() : "/autograder";
        command.add(root + "/run_autograder");
        return Script.run(autograder, command, Map.of("AUTOGRADER_ROOT", root));
    }

    private JsonNode results() throws IOException {
        return new ObjectMapper()
                .readTree(autograder.resolve("results/results.json").toFile());
    }
}
