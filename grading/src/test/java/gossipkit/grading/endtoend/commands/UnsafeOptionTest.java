package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** On a machine without any program that makes a box, but with one that could install it. */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class UnsafeOptionTest {

    @TempDir
    private Path machine;

    private Path submission;

    @BeforeEach
    void handInTheStarter() throws Exception {
        submission = Files.createDirectories(machine.resolve("submissions/alice"));
        String text = Files.readString(KitFolder.find().exercise(Swim.LAB).resolve("GossipProtocol.java"));
        Files.writeString(submission.resolve("GossipProtocol.java"), text);
        assertThat(Files.createFile(machine.resolve("apt-get")).toFile().setExecutable(true))
                .isTrue();
    }

    private record Said(int status, String errors) {}

    private Said kit(String... arguments) throws Exception {
        Path errors = machine.resolve("errors.txt");
        ProcessBuilder kit = new ProcessBuilder(KitProcess.command(List.of(), List.of(arguments)))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(errors.toFile());
        kit.environment().put("PATH", machine.toString());
        int status = kit.start().waitFor();
        return new Said(status, Files.readString(errors, StandardCharsets.UTF_8));
    }

    @Test
    void aSubmissionIsRefusedWithWhatToDo() throws Exception {
        Said said = kit("grade", submission.toString(), "--task", "bootstrap");

        assertThat(said.status()).isEqualTo(ExitStatus.USAGE.code());
        assertThat(said.errors().lines())
                .hasSize(4)
                .anyMatch(line -> line.startsWith("  docker run "))
                .first()
                .asString()
                .startsWith("kit: no sandbox works here, so a submission could read the kit")
                .contains(": apt-get install bubblewrap, or add --unsafe");
    }

    @Test
    void soIsAWholeClass() throws Exception {
        Said said = kit("batch", submission.getParent().toString(), "--no-mutants");

        assertThat(said.status()).isEqualTo(ExitStatus.USAGE.code());
        assertThat(said.errors()).contains("--unsafe");
    }

    @Test
    @Tag("weekly")
    void itRunsIfTheUserSaysSoAndTheWeaknessIsTold() throws Exception {
        Said said = kit("grade", submission.toString(), "--task", "bootstrap", "--unsafe");

        assertThat(said.status()).isEqualTo(ExitStatus.BELOW.code());
        assertThat(said.errors())
                .startsWith("kit: submissions run in a separate process (plain), without access to the"
                        + " grader's memory");
    }

    @Test
    @Tag("weekly")
    void whatComesWithTheKitNeedsNoBox() throws Exception {
        Said said = kit("grade", "exercise", "--task", "bootstrap", "--isolation", "process");

        assertThat(said.errors()).doesNotContain("bubblewrap");

        assertThat(said.status()).isEqualTo(ExitStatus.BELOW.code());
    }
}
