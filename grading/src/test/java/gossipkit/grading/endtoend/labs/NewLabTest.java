package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.NewLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewLabTest {

    private static final Path KIT = KitFolder.find().root();
    private static final String TESTS_OF_LABS =
            "HighestChecks,NewsChecks,WorkedExamplesTest,KitCatalogueTest,LabsTest,InstructionsTest,DebriefTest,LabQuizzesTest";

    @TempDir
    private Path folder;

    /** In a copy of the kit. Its name comes after "tests", so that imports are in another order than in the templates. */
    @Test
    @Tag("exhaustive")
    void aNewLabPassesAllTestsAtOnce() throws Exception {
        copyOfKit();

        new NewLab(folder, "waters").write();

        List<String> maven = new ArrayList<>(List.of("mvn", "-o", "-q", "-B", "verify", "-Pbench"));
        maven.add("-Dtest=" + TESTS_OF_LABS);
        maven.add("-DspotlessFiles=.*waters.*");
        String repository = System.getProperty("localRepository");
        if (repository != null) {
            maven.add("-Dmaven.repo.local=" + repository);
        }
        run(maven);
        assertThat(run(kit("grade", "mutants/variants/waters/keeps-all", "--isolation", "none")))
                .startsWith("passed: 100.0 of 100");
        assertThat(run(kit("experiment", "solution:waters", "2"))).contains("passed on: 1 of 100");
        assertThat(run(kit("verify", "--lab", "waters", "--seeds", "2")))
                .startsWith("waters: How high was the water?")
                .contains("each mutant is killed by the item that it declares: 2 of 2")
                .doesNotContain("BROKEN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"swim", "net", "grading", "class", "Water", "two words", "../x", ""})
    void aNameThatIsTakenOrNoNameIsRefused(String name) {
        assertThatExceptionOfType(UsageError.class).isThrownBy(() -> new NewLab(KIT, name));
    }

    private void copyOfKit() throws IOException {
        try (Stream<Path> files = Files.walk(KIT)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path path = KIT.relativize(file);
                if (!path.startsWith(".git") && !path.toString().matches("(.*/)?target/.*")) {
                    Path copy = folder.resolve(path);
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy);
                }
            }
        }
    }

    private List<String> kit(String... arguments) {
        List<String> command = new ArrayList<>(List.of("java", "-Dgossipkit.home=" + folder, "-jar"));
        command.add("grading/target/gossipkit-grading.jar");
        command.addAll(List.of(arguments));
        return command;
    }

    /** What it prints; it must succeed. */
    private String run(List<String> command) throws IOException, InterruptedException {
        Path output = folder.resolve("output.txt");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        int status = process.waitFor();
        String printed = Files.readString(output);
        assertThat(status).as(printed).isZero();
        return printed;
    }
}
