package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Code at the limits of javac and of the JVM gets the result that JUnit gives it. */
@Tag("weekly")
class LargeCodeTest {

    private static final String TOLL = "class Toll { static int of(int n) { int s = 0; %s return %d * n; } }";

    private static SampleExercise exercise;

    @BeforeAll
    static void importTheLab(@TempDir Path folder) throws IOException {
        exercise = new SampleExercise(folder)
                .with("in/Toll.java", TOLL.formatted("", 4))
                .with(
                        "in/TollTest.java",
                        "class TollTest { @org.junit.jupiter.api.Test void car() { " + "Toll.of(1);".repeat(8_000)
                                + " assert Toll.of(2) == 8; } }");
        exercise.importWith(SampleExercise.DEFAULTS);
        exercise.load();
    }

    static Stream<String> statements() {
        return Stream.of(
                "if (n < 0) return 0; else ".repeat(3_000),
                "s = " + "(".repeat(3_000) + "n" + ")".repeat(3_000) + ";",
                "s = n" + " + n".repeat(5_000) + ";",
                "for (int i = 0; i < n; i++) s += i;".repeat(3_500),
                "if (n < 0) throw new IllegalStateException();".repeat(5_000));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("statements")
    void rightCodePassesAndWrongCodeFails(String statements) throws Ungradable {
        assertThat(SampleExercise.failures(exercise.grade(TOLL.formatted(statements, 4), Optional.empty())))
                .isEmpty();
        assertThat(SampleExercise.failures(exercise.grade(TOLL.formatted(statements, 5), Optional.empty())))
                .startsWith("toll.car FAILED");
    }
}
