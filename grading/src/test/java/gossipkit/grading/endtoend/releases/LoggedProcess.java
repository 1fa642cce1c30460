package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Runs a program that must succeed. */
final class LoggedProcess {

    private static final int MINUTES_MAX = 30;

    private LoggedProcess() {}

    static void run(Path folder, String... command) throws IOException, InterruptedException {
        run(new ProcessBuilder(command).directory(folder.toFile()));
    }

    /** Fails with the program's output if it fails or hangs. */
    static void run(ProcessBuilder builder) throws IOException, InterruptedException {
        Path log = Files.createTempFile("term", ".log");
        Process process =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertThat(process.waitFor(MINUTES_MAX, TimeUnit.MINUTES))
                    .as("%s ends", builder.command())
                    .isTrue();
            assertThat(process.exitValue())
                    .as("%s printed:%n%s", builder.command(), TextFile.read(log))
                    .isZero();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            Files.delete(log);
        }
    }
}
