package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.ThisJava;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plain JUnit, in a JVM without options, decides how much work fits into three quarters of a timeout. */
@Tag("slow")
@Tag("long")
class TimeoutAgreementTest {

    private static final Path SOURCES = Path.of("src/test/resources/timed");
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final String TESTS = """
            import org.junit.jupiter.api.Test; import org.junit.jupiter.api.Timeout;
            class Tests { @Test @Timeout(3) void works() { Work.run("%s", %d); } }
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"bigIntegers", "concatenation"})
    void aSampleOfWhatJunitPassesPasses(String kind) throws Exception {
        assertThat(losses(kind, roundsUnderJunit(kind))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bigDecimals",
                "librarySort",
                "insertionSort",
                "arraySums",
                "formatting",
                "regularExpressions",
                "hashMaps",
                "keysWithEnums",
                "keysWithoutHashCode",
                "immutableSets",
                "treeMaps",
                "listSearch",
                "streams",
                "recursion",
                "exceptions",
                "allocation",
                "largeData",
                "matrices",
                "randomNumbers",
                "mathFunctions",
                "printing"
            })
    @Tag("exhaustive")
    @Tag("weekly")
    void whatJunitPassesPasses(String kind) throws Exception {
        assertThat(losses(kind, roundsUnderJunit(kind))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bigIntegers", "recursion", "hashMaps"})
    @Tag("exhaustive")
    @Tag("weekly")
    void nineTimesTheTimeoutFails(String kind) throws Exception {
        assertThat(losses(kind, roundsUnderJunit(kind) * 12))
                .singleElement()
                .asString()
                .containsAnyOf("ran too long", "took longer than its timeout");
    }

    private int roundsUnderJunit(String kind) throws IOException, InterruptedException {
        String classes = folder.resolve("plain").toString();
        List<String> sources = List.of(
                "-proc:none",
                "-d",
                classes,
                SOURCES.resolve("Work.java").toString(),
                SOURCES.resolve("Calibration.java").toString());
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, sources.toArray(String[]::new)))
                .isZero();
        ProcessBuilder junit = new ProcessBuilder(
                        ThisJava.home().resolve("bin/java").toString(),
                        "-Dkind=" + kind,
                        "-Dmillis=" + TIMEOUT_MILLIS * 3 / 4,
                        PlainJunit.class.getName(),
                        classes)
                .directory(folder.toFile())
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.INHERIT);
        junit.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        assertThat(junit.start().waitFor()).isZero();
        return Integer.parseInt(TextFile.read(folder.resolve("rounds")));
    }

    private List<String> losses(String kind, int rounds) throws Exception {
        String work = TextFile.read(SOURCES.resolve("Work.java"));
        return TimedLab.of(folder.resolve("lab"), work, TESTS.formatted(kind, rounds))
                .losses();
    }
}
