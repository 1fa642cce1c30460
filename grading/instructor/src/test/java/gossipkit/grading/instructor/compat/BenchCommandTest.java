package gossipkit.grading.instructor.compat;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.ErrorLine;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The benchmarks take minutes, so {@code echo} and {@code false} stand in for Maven. */
@DisabledOnOs(OS.WINDOWS)
class BenchCommandTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @ParameterizedTest
    @CsvSource({
        "--, GradeBenchmark",
        "--batch, BatchBenchmark",
        "--watch, WatchBenchmark",
        "--simulate, EngineBenchmark"
    })
    void runsABenchmarkThatExistsAndNamesTheNewWay(String option, String benchmark) throws IOException {
        assertThat(bench(Checkout.KIT, "echo", option)).isZero();

        assertThat(out.toString().strip()).isEqualTo("-B -q test -Pbench -Dtest=" + benchmark);
        assertThat(err.toString()).hasLineCount(1).contains("use mvn -q test -Pbench -Dtest=" + benchmark);
        try (Stream<Path> files = Stream.concat(
                Files.walk(Checkout.path("grading/src/test/java")), Files.walk(Checkout.path("exercise/src/test")))) {
            assertThat(files).anyMatch(file -> file.endsWith(benchmark + ".java"));
        }
    }

    @Test
    void saysWhatIsMissingOrWentWrong(@TempDir Path withoutSources) {
        assertThat(bench(Checkout.KIT, "false")).isEqualTo(4);
        assertThat(bench(Checkout.KIT, "no-such-maven")).isEqualTo(2);
        assertThat(bench(Checkout.KIT, "echo", "--batch", "--watch")).isEqualTo(2);
        assertThat(bench(new KitFolder(withoutSources), "echo")).isEqualTo(2);

        assertThat(err.toString())
                .contains("ended with exit code 1", "install Maven", "only one of", "needs the kit's sources");
    }

    private int bench(KitFolder kit, String maven, String... arguments) {
        return new CommandLine(new BenchCommand(kit, maven))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .setExecutionExceptionHandler((failure, command, parsed) -> ErrorLine.print(failure, command.getErr()))
                .execute(arguments);
    }
}
