package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.result.CheckReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imported tests where JUnit 6 differs from JUnit 5. */
class Junit6Test {

    private static final String TOLL = "class Toll { static int of(int axles) { return 4 * axles; } }";
    private static final String IMPORTS = """
            import org.junit.jupiter.api.*; import org.junit.jupiter.api.extension.*; import org.junit.jupiter.api.util.*;
            import org.junit.jupiter.params.*; import org.junit.jupiter.params.provider.*;
            """;

    @TempDir
    private Path folder;

    private SampleExercise exercise(String reference, String imports, String tests) throws IOException {
        return new SampleExercise(folder)
                .with("in/Toll.java", reference)
                .with("in/TollTest.java", IMPORTS + imports + " class TollTest { " + tests + " }");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        `` | @TestMethodOrder(MethodOrderer.Alphanumeric.class) class A {}   | MethodOrderer.Alphanumeric: use
        `` | @CsvFileSource(files = "a", lineSeparator = "b") void rows() {} | CsvFileSource.lineSeparator: delete it
        import static org.junit.platform.commons.util.ReflectionUtils.readFieldValue; | `` | ReflectionUtils.readFieldValue
        import org.junit.jupiter.params.shadow.com.univocity.parsers.annotations.Trim; | `` | org.junit.jupiter.params.shadow
        `` | class A implements InvocationInterceptor { @Override public void interceptDynamicTest(\
        Invocation<Void> test, ExtensionContext context) {} } | interceptDynamicTest with two parameters
        """)
    void aRefusalNamesWhatWasRemoved(String imports, String member, String removed) throws IOException {
        SampleExercise exercise = exercise(TOLL, imports, "@Test void car() { Toll.of(2); } " + member);

        assertThatThrownBy(() -> exercise.draft("")).hasMessageContaining("JUnit 6, which has removed " + removed);
    }

    @Test
    void theSameNameInAnotherClassIsNoRemoval() throws IOException {
        SampleExercise exercise = exercise(TOLL, "", "@Test void car() { Toll.lineSeparator(); }");

        assertThatThrownBy(() -> exercise.draft(""))
                .hasMessageContaining("lineSeparator")
                .hasMessageNotContaining("removed");
    }

    @Test
    void aStoredLabThatUsesWhatWasRemovedSaysWhatToDo() {
        String tests = IMPORTS + "@TestMethodOrder(MethodOrderer.Alphanumeric.class) class Tests { @Test void a() {} }";

        assertThatThrownBy(() -> TimedLab.of(folder, "class Work {}", tests))
                .hasMessageContainingAll("Tests.java", "use MethodOrderer.MethodName");
    }

    @Test
    @Tag("weekly")
    void aRefusalSaysWhyTheCsvCannotBeParsed() throws IOException {
        SampleExercise exercise = exercise(TOLL, "", """
                @ParameterizedTest @CsvSource("'car's, 2") void rows(String name, int axles) { Toll.of(axles); }
                """);

        assertThatThrownBy(() -> exercise.importWith(SampleExercise.DEFAULTS))
                .hasMessageContainingAll("JUnit 6 cannot parse the CSV", "after closing quote");
    }

    /** The expected ids are those that release 2.0.0 gave. JUnit 6 sorts such classes by their names. */
    @Test
    @Tag("ci")
    void clashingIdsAreNumberedAsInStoredLabs() throws Exception {
        SampleExercise exercise = exercise(TOLL, "", """
                abstract class Vehicle {
                    abstract int axles();
                    @Test void pays() { assert Toll.of(axles()) == 4 * axles(); }
                }
                @Nested class BigVan extends Vehicle { int axles() { return 3; } }
                @Nested class Big_Van extends Vehicle { int axles() { return 2; } }
                @Nested class Old_Car extends Vehicle { int axles() { return 3; } }
                @Nested class OldCar extends Vehicle { int axles() { return 2; } }
                """);
        exercise.loadDraft("");

        assertThat(exercise.grade(TOLL.replace("4 * axles", "8"), Optional.empty())
                        .failures())
                .extracting(CheckReport::id)
                .containsExactlyInAnyOrder("toll.big-van-pays-no2", "toll.old-car-pays-no2");
    }

    @Test
    @Tag("ci")
    void aSubmissionSeesThePropertiesThatATestSetsAndNoOthers() throws Exception {
        String toll = """
                class Toll {
                    static int of(int axles) { return Integer.getInteger("toll.rate", 4) * axles; }
                    static String read(String key) { return System.getProperty(key); }
                }""";
        SampleExercise exercise =
                exercise(toll, "", """
                @Test void usual() { assert Toll.of(2) == 8 && Toll.read("user.name") == null; }
                @Test @SetSystemProperty(key = "java.specification.version", value = "%1$s")
                void asOnThisMachine() { assert "%1$s".equals(Toll.read("java.specification.version")); }
                @Nested @SetSystemProperty(key = "toll.rate", value = "5") class Night {
                    @Test void dearer() { assert Toll.of(2) == 10; }
                    @Test @ClearSystemProperty(key = "toll.rate") void cleared() { assert Toll.of(2) == 8; }
                    @Test @RestoreSystemProperties
                    void byHand() { System.setProperty("toll.rate", "6"); assert Toll.of(2) == 12; }
                }
                """.formatted(Runtime.version().feature()));
        exercise.importWith(SampleExercise.DEFAULTS);
        exercise.load();

        assertThat(exercise.grade(toll.replace("toll.rate", "rate"), Optional.empty())
                        .failures())
                .extracting(CheckReport::id)
                .containsExactlyInAnyOrder("toll.night-dearer", "toll.night-by-hand");
        assertThat(System.getProperty("toll.rate")).isNull();
    }
}
