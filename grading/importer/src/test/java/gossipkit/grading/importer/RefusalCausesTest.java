package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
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
                            static int of(Executor[] lanes, int axles) { return 4 * axles; }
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
                        "toll.call: Toll.java:4: the signature of of() has java.util.concurrent.Executor",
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
    @Tag("ci")
    @CsvSource({"@org.junit.jupiter.api.util.DefaultLocale, does not compile", "'', the reference fails toll.car"})
    void aRefusalNamesBothVersionsOfJunit(String annotation, String finding) throws IOException {
        SampleExercise exercise = new SampleExercise(folder)
                .with("in/gradle/libs.versions.toml", "junit = \"6.1.0\"")
                .with("in/Toll.java", TOLL)
                .with(
                        "in/TollTest.java",
                        annotation
                                + " class TollTest { @org.junit.jupiter.api.Test void car() { assert Toll.of(2) < 0; } }");

        assertThatThrownBy(() -> exercise.importWith(SampleExercise.DEFAULTS))
                .hasMessageContainingAll("libs.versions.toml names JUnit 6.1.0", "with JUnit 5", finding)
                .hasMessageNotContainingAny("Correct the reference", "--library");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        pom.xml          | <artifactId>junit-bom</artifactId> <version>6.0.1</version>                | true
        pom.xml          | <version.junit>6.0.1</version.junit>                                       | true
        pom.xml          | <junit.jupiter.version>6.0.1</junit.jupiter.version>                       | true
        build.gradle     | testImplementation 'org.junit.jupiter:junit-jupiter:6.0.1'                 | true
        build.gradle     | testImplementation group: 'x', name: 'junit-jupiter', version: '6.0.1'     | true
        build.gradle.kts | useJUnitJupiter("6.0.1")                                                   | true
        junit-platform-console-standalone-6.0.1.jar | ``                                              | true
        pom.xml          | <artifactId>junit-jupiter</artifactId> <version>5.16.0</version>           | false
        pom.xml          | <artifactId>cucumber-junit</artifactId> <version>7.15.0</version>          | false
        README.md        | junit 6.0.1                                                                | false
        """)
    void aNewerJunitIsFoundWhereBuildsNameIt(String name, String text, boolean isNewer) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text);

        assertThat(NewerJunit.namedIn(Map.of(name, file)).isPresent()).isEqualTo(isNewer);
    }
}
