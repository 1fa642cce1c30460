package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class FreeTestsTest {

    private static final String TESTS = """
            import org.junit.jupiter.api.Test;
            class PileTest {
                %s
                @Test void top() { assert new Pile().top() == 1; }
                @Test void yours() { %s }
            }""";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"'', assert true;, it passes without", "Pile pile = new Pile();, /* TODO */, it is empty"})
    void aTemplateEarnsNothingEvenIfTheStarterDoesNotCompile(String field, String body, String reason)
            throws IOException {
        SampleExercise exercise = pile(field, body).with("start/Pile.java", "class Pile { int top() {} }");

        assertThat(exercise.importWith(exercise.options("--starter start")))
                .contains("pile.yours: " + reason)
                .containsPattern("pile.top +100.0")
                .doesNotContain("Warning");
    }

    @Test
    void aStarterTenPointsBelowThePassMarkGetsAWarning() throws IOException {
        SampleExercise exercise =
                pile("@Test void a() { top(); } @Test void b() { top(); } @Test void c() { yours(); }", "new Pile();");

        assertThat(exercise.importWith(SampleExercise.DEFAULTS))
                .contains("starter gets 40.0 points, and 50 pass", "--update --starter DIR", "--update --class Pile");
    }

    private SampleExercise pile(String members, String body) throws IOException {
        return new SampleExercise(folder)
                .with("in/Pile.java", "class Pile { int top() { return 1; } }")
                .with("in/PileTest.java", TESTS.formatted(members, body));
    }
}
