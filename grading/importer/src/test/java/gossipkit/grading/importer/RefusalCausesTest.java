package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.importer.building.CompileFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalCausesTest {

    private static final String TOLL = "class Toll { static int of(int axles) { return 4 * axles; } }";

    @TempDir
    private Path folder;

    @Test
    @Tag("ci")
    void aForbiddenTypeInASignatureIsNamedWithItsPlace() throws IOException {
        SampleExercise exercise =
                new SampleExercise(folder).with("in/Toll.java", """
                        import java.util.concurrent.*;
                        class Toll {
                            static Future<?> last;
                            static int of(ExecutorService[] lanes, int axles) { return 4 * axles; }
                            static Future<?> later() { return null; }
                            static void quiet(Phaser gate) {}
                        }
                        """).with("in/TollTest.java", """
                        import org.junit.jupiter.api.*;
                        class TollTest {
                            @Test void call() { Toll.of(null, 2); }
                            @Test void field() { Assertions.assertNull(Toll.last); }
                            @Test void named() { java.util.function.Supplier<?> later = Toll::later; }
                            @Test void reflects() throws Exception {
                                Toll.class.getDeclaredMethod("quiet", java.util.concurrent.Phaser.class);
                            }
                        }
                        """);

        assertThatThrownBy(() -> exercise.importWith(SampleExercise.DEFAULTS))
                .hasMessageContainingAll(
                        "toll.call: Toll.java:4: the signature of of() has java.util.concurrent.ExecutorService",
                        "toll.field: Toll.java: the signature of the field last has java.util.concurrent.Future",
                        "toll.named: Toll.java:5: the signature of later()",
                        "Toll.java:6: the signature of quiet() has java.util.concurrent.Phaser")
                .hasMessageNotContainingAny("NoSuchMethodError", "NoSuchFieldError");
    }

    @Test
    @Tag("ci")
    void anEmptyFolderThatTestsWriteToIsNamed() throws IOException {
        SampleExercise exercise = new SampleExercise(folder)
                .with("in/logs/.gitkeep", "")
                .with("in/Toll.java", TOLL)
                .with("in/TollTest.java", """
                        import java.nio.file.*;
                        class TollTest {
                            @org.junit.jupiter.api.Test void logs() throws Exception {
                                Files.writeString(Path.of("logs/day.txt"), "" + Toll.of(2));
                            }
                        }
                        """);

        assertThatThrownBy(() -> exercise.importWith(SampleExercise.DEFAULTS))
                .hasMessageContaining("notes.txt into logs");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        JAVA_25 | boolean b(long n) { return n instanceof int small; } | a preview feature of Java
        JAVA_25 | Object o = StableValue.of();                         | a preview feature of Java
        JAVA_17 | int n = java.util.List.of(1).getFirst();             | Set java: 21 in course.yaml
        JAVA_17 | void f() { IO.println(1); }                          | Set java: 25 in course.yaml
        JAVA_21 | Toll() { int n = 1; super(); }                       | Set java: 25 in course.yaml
        JAVA_25 | Object o = java.util.List.ofLater(1);                | Java 25 does not have that
        JAVA_25 | java.later.Lane lane;                                | Java 25 does not have that
        JAVA_25 | org.junit.jupiter.api.Later later;                   | The kit's JUnit
        JAVA_25 | org.road.Sign sign;                                  | with --library
        JAVA_17 | org.road.Sign sign;                                  | with --library
        JAVA_25 | int n = "four";                                      | Correct it
        """)
    void aCompileErrorHasTheAdviceForItsOwnCause(JavaRelease release, String member, String advice) {
        ExerciseSource toll =
                ExerciseSource.of("Toll.java", folder.resolve("Toll.java"), "class Toll { " + member + " }");

        assertThatExceptionOfType(CompileFailure.class)
                .isThrownBy(() -> new ExerciseCompiler(List.of(), release).analyze(List.of(toll)))
                .satisfies(failure -> assertThat(failure.refusal(List.of())).hasMessageContaining(advice));
    }
}
