package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class DisabledTestsTest {
    private static final String TESTS = """
            import org.junit.jupiter.api.*;
            class BellTest {
                @Test void first() { assert new Bell().rings(0) == 0; }
                @Test @Disabled("wrong") void fails() { assert new Bell().rings(1) == 9; }
                @Test @Disabled void empty() {}
                %s
            }
            """;
    private static final String PASSING = "@Test @Disabled void later() { assert new Bell().rings(2) == 2; }";

    @TempDir
    private Path folder;

    private SampleExercise exercise;

    @BeforeEach
    void writeTheExercise() throws IOException {
        exercise = new SampleExercise(folder)
                .with("in/Bell.java", "class Bell { int rings(int hour) { return Math.abs(hour); } }")
                .with("in/BellTest.java", TESTS.formatted(PASSING));
    }

    @Test
    void theImportNamesEachDisabledTestThatTheReferencePassesAndWritesNothing() throws IOException {
        exercise.with("in/BellTest.java", TESTS.formatted(PASSING + """
                @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)
                @Disabled @interface Pending {}
                @Test @Pending void composed() { new Bell().rings(1); }
                @Test @org.junit.Ignore void runsAnyway() { new Bell().rings(1); }
                @Nested @Disabled @TestMethodOrder(MethodOrderer.MethodName.class) class Day {
                    static int rung;
                    @Test void begins() { rung = new Bell().rings(6); }
                    @Test void ends() { assert rung == 6; }
                }
                """))
                .with("in/OldTest.java", """
                @org.junit.Ignore public class OldTest { @org.junit.Test public void old() { new Bell().rings(1); } }
                """)
                .with("in/LawTest.java", """
                import net.jqwik.api.*; class LawTest { @Example @Disabled void law() { new Bell().rings(1); } }
                """);

        assertThatThrownBy(() -> exercise.importWith(SampleExercise.DEFAULTS))
                .isInstanceOf(UsageError.class)
                .hasMessageStartingWith("""
                        these tests are disabled, but the reference passes them:
                          bell.composed
                          bell.day-begins
                          bell.day-ends
                          bell.later
                          law.law
                          old.old
                        Add --include-disabled to count them, or --exclude-disabled to leave them out.
                        """);
        assertThat(folder.resolve("course")).doesNotExist();
    }

    @Test
    @Tag("weekly")
    void thoseThatTheReferenceDoesNotPassAreLeftOutWithoutAQuestion() throws IOException {
        exercise.with(
                "in/BellTest.java",
                TESTS.formatted("@Test @Disabled void hangs() { while (new Bell().rings(1) > 0) {} }"));

        assertThat(exercise.importWith(SampleExercise.DEFAULTS))
                .containsPattern("bell.first +100.0")
                .contains("bell.fails: it is disabled", "bell.empty: it is disabled", "bell.hangs: it is disabled");
    }

    @Test
    @Tag("weekly")
    void anUpdateRemembersEitherChoiceAndCanChangeIt() throws IOException {
        assertThat(exercise.importWith(exercise.options("--exclude-disabled"))).containsPattern("bell.first +100.0");
        assertThat(exercise.updateWith(SampleExercise.DEFAULTS)).containsPattern("bell.first +100.0");
        assertThat(exercise.updateWith(exercise.options("--include-disabled")))
                .containsPattern("bell.later +50.0")
                .contains("bell.fails: it is disabled, and the reference does not pass it");
        assertThat(exercise.updateWith(SampleExercise.DEFAULTS)).containsPattern("bell.later +50.0");
        assertAnUpdateStopsIfTheReferenceFailsOneThatHasCounted();
        assertThat(exercise.updateWith(exercise.options("--exclude-disabled"))).containsPattern("bell.first +100.0");
        assertAnUpdateAsksIfTheLabRecordsNoChoice();
    }

    private void assertAnUpdateStopsIfTheReferenceFailsOneThatHasCounted() throws IOException {
        Path reference = folder.resolve("course/labs/own/project/Bell.java");
        String correct = Files.readString(reference);
        Files.writeString(reference, "class Bell { int rings(int hour) { return hour % 2; } }");

        assertThatThrownBy(() -> exercise.updateWith(SampleExercise.DEFAULTS))
                .hasMessageContaining("the reference fails bell.later");
        Files.writeString(reference, correct);
    }

    private void assertAnUpdateAsksIfTheLabRecordsNoChoice() throws IOException {
        Path card = folder.resolve("course/labs/own/lab.yaml");
        String withoutChoice = Files.readString(card).replaceAll(" *includeDisabled: false\n", "");
        Files.writeString(card, withoutChoice);

        assertThatThrownBy(() -> exercise.updateWith(SampleExercise.DEFAULTS))
                .hasMessageContaining("passes them:\n  bell.later\nAdd");
        assertThat(card).hasContent(withoutChoice);
    }
}
