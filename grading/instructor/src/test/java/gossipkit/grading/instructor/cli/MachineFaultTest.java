package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import gossipkit.grading.cli.ErrorLine;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A fault of the machine is named, and ends with status 4. */
@Tag("ci")
@EnabledOnOs(OS.LINUX)
class MachineFaultTest {

    private static final Path FULL = Path.of("/dev/full");
    private static final int SECONDS_MAX = 120;

    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    @Test
    void outputThatCannotBeWrittenIsAFault() throws Exception {
        Process kit =
                kit(List.of(), "quiz", "--json").redirectOutput(FULL.toFile()).start();

        assertThat(errorsOf(kit)).startsWith("kit: the disk is full: cannot write to standard output");
        assertThat(kit.waitFor()).isEqualTo(4);
    }

    @Test
    void aReaderThatLeavesEarlyIsNoFault() throws Exception {
        Process kit = kit(List.of(), "labs").start();
        kit.getInputStream().close();

        assertThat(errorsOf(kit)).isEmpty();
        assertThat(kit.waitFor()).isZero();
    }

    @Test
    void aFailureBeforeAnyCommandIsALineAndReachesTheScriptWithItsOffset() throws Exception {
        ProcessBuilder builder = kit(List.of("-Dgossipkit.statusOffset=100"), "labs");
        builder.command()
                .replaceAll(word -> word.startsWith("-Dgossipkit.home=") ? "-Dgossipkit.home=" + folder : word);
        Process kit = builder.start();

        assertThat(errorsOf(kit).lines()).singleElement().asString().contains("is not the kit");
        assertThat(kit.waitFor()).isEqualTo(102);
    }

    /** The kit reads its scenario from a pipe that nobody closes, so it does not end of itself. */
    @Test
    void theKitEndsWhenItsScriptIsKilled() throws Exception {
        Path pipe = folder.resolve("scenario");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        ProcessBuilder builder = kit(List.of("-Dgossipkit.statusOffset=100"), "simulate", "--scenario=" + pipe);
        builder.command().addAll(0, List.of("bash", "-c", "\"$@\" & wait", "script"));
        Process script = builder.start();

        try (FileChannel opened = FileChannel.open(pipe, StandardOpenOption.WRITE)) {
            ProcessHandle kit = script.children().findFirst().orElseThrow();
            script.destroyForcibly();

            // A process that has ended has no command, even if nobody has collected its status yet.
            assertThat(CompletableFuture.runAsync(() -> {
                        while (kit.info().command().isPresent()) {
                            Thread.onSpinWait();
                        }
                    }))
                    .succeedsWithin(SECONDS_MAX, TimeUnit.SECONDS);
            assertThat(opened.isOpen()).isTrue();
        }
    }

    @Test
    void aFullDiskIsNamedAndLeavesTheOldFile() throws IOException {
        OutputFolder out = new OutputFolder(folder);
        out.write("grades.csv", "old");

        Throwable failure = catchThrowable(() ->
                out.write("grades.csv", file -> Files.writeString(Files.createSymbolicLink(file, FULL), "new")));

        assertThat(ErrorLine.print(failure, new PrintWriter(err))).isEqualTo(4);
        assertThat(err.toString()).startsWith("kit: the disk is full: cannot write to " + folder.resolve("grades.csv"));
        assertThat(folder.toFile().listFiles()).extracting(File::getName).containsExactly("grades.csv");
        assertThat(folder.resolve("grades.csv")).hasContent("old");
    }

    @Test
    void aFullTemporaryFolderIsNamed() {
        Throwable failure = new GraderFault("no host", new IOException("Disk quota exceeded"));

        assertThat(ErrorLine.print(failure, new PrintWriter(err))).isEqualTo(4);
        assertThat(err.toString()).contains("the disk is full", System.getProperty("java.io.tmpdir"), "TMPDIR");
    }

    private static ProcessBuilder kit(List<String> flags, String... arguments) {
        ProcessBuilder builder = new ProcessBuilder(KitProcess.command(flags, List.of(arguments)));
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().put("LC_ALL", "C.UTF-8");
        return builder;
    }

    private static String errorsOf(Process kit) throws IOException {
        return new String(kit.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
