package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.report.Schemas;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The manual documents every file that a command writes, with every column. A schema has every key. */
@Tag("ci")
class ExplainedFilesTest {

    private static final Path STARTER =
            Path.of("../exercise/src/main/java/gossipkit/exercise/versions/VersionedRegister.java");

    @TempDir
    private Path folder;

    private final String explained = read(Path.of("docs/RESULTS-FILES.md"));

    @Test
    void thoseOfOneGrade() throws IOException {
        kit("grade", "mutant:no-indirect-probe", "--task", "indirect_probe", "--out", folder.toString());

        assertExplained();
    }

    @Test
    @Tag("weekly")
    void thoseOfAKillMatrix() throws IOException {
        kit("mutants", "--only", "no-indirect-probe,syncs-after-leave", "--out", folder.toString());

        assertExplained();
    }

    @Test
    void thoseOfABatch() throws IOException {
        Path submissions = Files.createDirectory(folder.resolve("homework"));
        Files.copy(STARTER, submissions.resolve("alice.java"));
        kit("batch", submissions.toString(), "--lab=versions", "--no-mutants", "--isolation", "none");

        Files.delete(submissions.resolve("alice.java"));
        assertExplained();
    }

    private void assertExplained() throws IOException {
        List<Path> files;
        try (Stream<Path> found = Files.walk(folder)) {
            files = found.filter(Files::isRegularFile)
                    .filter(file -> !file.getParent().endsWith("kept"))
                    .toList();
        }
        assertThat(files).isNotEmpty();
        for (Path file : files) {
            String name = file.getFileName().toString();
            assertThat(explained).contains("`" + name + "`");
            if (name.endsWith(".json")) {
                Schemas.assertValid(file);
            } else if (name.endsWith(".csv") && !name.equals("grades.csv")) {
                assertThat(explained)
                        .contains("`" + Files.readAllLines(file).get(0).replace(",", "`, `") + "`");
            }
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void kit(String... arguments) {
        CommandLine kit = Kit.commandLine(Equipment.ofKit());
        StringWriter silent = new StringWriter();
        kit.setOut(new PrintWriter(silent)).setErr(new PrintWriter(silent));
        assertThat(kit.execute(arguments)).as(silent.toString()).isLessThan(2);
    }
}
