package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.ThisJava;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plain JUnit, in a JVM without options, decides how much work fits into three quarters of a timeout. */
@Tag("ci")
class TimeoutAgreementTest {

    private static final Path SOURCES = Path.of("src/test/resources/timed");
    private static final int TIMEOUT_SECONDS = 3;
    /** Many kinds in one class get a shorter timeout, to keep the test short. */
    private static final int SHARED_TIMEOUT_SECONDS = 1;

    private static final int GRADES = 2;

    private static final String TEST =
            "@org.junit.jupiter.api.Test @org.junit.jupiter.api.Timeout(%d) void %s() { Work.run(\"%2$s\", %d); }";

    /** Its method has under 8,000 bytes, which is the most that Java compiles. With the counting of steps, it has more. */
    private static final String LARGE = """
            class Large {
                static long sums() {
                    int[] step = new int[2_000], sums = new int[2_000];
                    int x = 0;
                    %s
                    for (int pass = 0; pass < 20_000; pass++) for (int i = 0; i < step.length; i++) sums[i] += step[i];
                    return x + sums[1];
                }
            }
            """.formatted("for (int i = 0; i < 3; i++) x += step[i] + 1000;".repeat(280));

    @TempDir
    private Path folder;

    static List<String> kinds() {
        return List.of(
                "bigIntegers",
                "concatenation",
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
                "printing",
                "ownEquality",
                "mixedEquality",
                "locks",
                "ownExceptions",
                "largeMethod");
    }

    @Test
    void aSampleOfWhatJunitPassesPassesInOneClassAgainAndAgain() throws Exception {
        assertPassTogether(List.of("concatenation", "ownEquality", "largeMethod"));
    }

    /** What the compiler has made of one test must not slow down another, in whatever order it has compiled them. */
    @Test
    @Tag("weekly")
    void allKindsPassInOneClassAgainAndAgain() throws Exception {
        assertPassTogether(kinds());
    }

    /** {@link TimeoutScopeTest} has loops and collections that take too long. */
    @Test
    @Tag("weekly")
    void nineTimesTheTimeoutFails() throws Exception {
        assertThat(labOf(List.of("bigIntegers"), TIMEOUT_SECONDS, 12).losses())
                .singleElement()
                .asString()
                .containsAnyOf("ran too long", "took longer than its timeout");
    }

    private void assertPassTogether(List<String> kinds) throws Exception {
        TimedLab lab = labOf(kinds, SHARED_TIMEOUT_SECONDS, 1);
        for (int grade = 1; grade <= GRADES; grade++) {
            assertThat(lab.losses()).as("grade %d", grade).isEmpty();
        }
    }

    /** A class with a test for each kind, which does {@code factor} times the work that plain JUnit does in time. */
    private TimedLab labOf(List<String> kinds, int seconds, int factor) throws IOException, InterruptedException {
        String work = TextFile.read(SOURCES.resolve("Work.java")) + LARGE;
        calibrate(work, kinds, seconds);
        String tests = kinds.stream()
                .map(kind ->
                        TEST.formatted(seconds, kind, factor * Integer.parseInt(TextFile.read(folder.resolve(kind)))))
                .collect(Collectors.joining("\n", "class Tests {\n", "\n}"));
        return TimedLab.of(folder.resolve("lab"), work, tests);
    }

    /** Writes a file for each kind, with its number of rounds. */
    private void calibrate(String work, List<String> kinds, int seconds) throws IOException, InterruptedException {
        String classes = folder.resolve("plain").toString();
        List<String> sources = List.of(
                "-proc:none",
                "-d",
                classes,
                Files.writeString(folder.resolve("Work.java"), work).toString(),
                SOURCES.resolve("Calibration.java").toString());
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, sources.toArray(String[]::new)))
                .isZero();
        ProcessBuilder junit = new ProcessBuilder(
                        ThisJava.home().resolve("bin/java").toString(),
                        "-Dkinds=" + String.join(",", kinds),
                        "-Dmillis=" + seconds * 750,
                        PlainJunit.class.getName(),
                        classes)
                .directory(folder.toFile())
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.INHERIT);
        junit.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        assertThat(junit.start().waitFor()).isZero();
    }
}
