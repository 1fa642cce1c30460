package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.cluster.node.LocalCluster;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One cheap run of each command whose other tests are exhaustive, or do not go through the command line. */
class CommandsTest {

    private final KitFolder kit = KitFolder.find();

    @TempDir
    private Path folder;

    @Test
    void labsListsTheCourseInItsOrder() {
        assertThat(KitRun.of("labs").ending(0))
                .containsSubsequence(Labs.all().stream().map(Lab::id).toList());
    }

    @Test
    @Tag("weekly")
    void gradeTestsGivesNothingForATestThatTheReferenceFails() throws IOException {
        Files.writeString(folder.resolve("ATest.java"), """
                package gossipkit.exercise.versions;

                import org.junit.jupiter.api.Assertions;
                import org.junit.jupiter.api.Test;

                class ATest {
                    @Test void wrong() { Assertions.assertFalse(new VersionedRegister("a").read().values().isEmpty()); }
                }
                """);

        assertThat(KitRun.of("grade-tests", folder, "--unsafe").ending(1)).contains("ATest.wrong", "0.0");
    }

    @Test
    void labNewWritesALabAndNamesItsFiles() throws Exception {
        Files.createDirectories(folder.resolve("exercise"));
        Files.createDirectories(folder.resolve("grading"));
        OutputFolder.writeFile(
                folder.resolve("solution/pom.xml"), Files.readString(kit.root().resolve("solution/pom.xml")));

        Process lab = start(folder, "lab", "new", "waters");

        assertThat(lab.inputReader().lines().filter(line -> line.endsWith(".java")))
                .isNotEmpty()
                .allSatisfy(file -> assertThat(folder.resolve(file)).isNotEmptyFile());
        assertThat(lab.waitFor()).isZero();
    }

    @Test
    @Tag("weekly")
    void aNodeListsItselfAndLeaves() throws Exception {
        String address = LocalCluster.freeAddress().toString();
        Process node = start(kit.root(), "node", "solution", "--name", "web-1", "--bind", address);
        try (Writer keyboard = node.outputWriter()) {
            keyboard.write("members\nleave\n");
        }

        assertThat(node.inputReader().lines()).anyMatch(line -> line.contains("web-1"));
        assertThat(node.waitFor()).isZero();
    }

    private static Process start(Path home, String... arguments) throws IOException {
        List<String> command = KitProcess.command(List.of(), List.of(arguments));
        String property = "-D" + InheritedSettings.HOME + "=";
        command.replaceAll(word -> word.startsWith(property) ? property + home : word);
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }
}
