package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.submission.SourceOutline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompactSourceTest {

    private static final String LADDER = """
            record Rung(int width) {}

            /** Draws one rung. */
            String draw(Rung rung) {
                return "=".repeat(rung.width() + 1);
            }

            List<Rung> rungs(int count) {
                return IntStream.range(0, count).mapToObj(Rung::new).toList();
            }

            void main() {
                rungs(Integer.parseInt(IO.readln("How many? "))).forEach(rung -> IO.println(draw(rung)));
            }
            """;

    /** A build compiles tests after the code, so they can name its class. */
    private static final String TEST = """
            import static org.junit.jupiter.api.Assertions.*;
            import java.io.*;
            class LadderTest {
                @org.junit.jupiter.api.Test void rung() {
                    assertEquals("===", new Ladder().draw(new Ladder.Rung(2)));
                }
                @org.junit.jupiter.api.Test void asks() throws Exception {
                    var screen = new ByteArrayOutputStream();
                    System.setIn(new ByteArrayInputStream("2\\n".getBytes()));
                    System.setOut(new PrintStream(screen, true));
                    Class.forName("Ladder").getDeclaredMethod("main").invoke(new Ladder());
                    assertEquals(java.util.List.of("How many? =", "=="), screen.toString().lines().toList());
                }
            }
            """;

    @TempDir
    private Path folder;

    private SampleExercise ladder(String reference) throws IOException {
        return new SampleExercise(folder).with("in/Ladder.java", reference).with("in/LadderTest.java", TEST);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Ladder.java            | record R() {} void main() {}           | Ladder
            a/Ladder (1).java.txt  | public class R {} void main() {}       | Ladder
            Ladder.java            | class R { void main() {} }             | R
            Ladder.java            | class R { } } void main() {} }         | R
            Ladder.java            | class R { } void main() {} }           | R
            Ladder.java            | package a; class R { } void main() {}  | R
            """)
    void onlyACompactFileNamesItsClassAfterItself(String file, String text, String type) {
        assertThat(SourceOutline.of(file, text).types()).containsExactly(type);
    }

    @Test
    void theGeneratedStarterIsCompactAndLacksTheSolution() throws Exception {
        Path starter = ladder(LADDER).draft("").resolve("starter/Ladder.java");

        assertThat(starter)
                .content()
                .contains("record Rung(int width)", "/** Draws one rung. */\nString draw(Rung rung) {", "\nvoid main()")
                .doesNotContain("class", "repeat", "rungs", "readln");
        assertThat(new ExerciseCompiler(List.of(), JavaRelease.DEFAULT)
                        .analyze(List.of(ExerciseSource.read("Ladder.java", starter))))
                .hasSize(1);
    }

    @Test
    void markersInACompactFileKeepTheRest() throws IOException {
        String marked = LADDER.replaceFirst("(    rungs\\(Integer.*\n)", "// BEGIN SOLUTION\n$1// END SOLUTION\n");

        assertThat(ladder(marked).draft("").resolve("starter/Ladder.java"))
                .content()
                .contains("repeat", "TODO: main")
                .doesNotContain("readln");
    }

    @Test
    @Tag("ci")
    void aCompactSubmissionIsGradedUnderAnyName() throws Exception {
        SampleExercise exercise = ladder(LADDER);
        exercise.importWith(SampleExercise.DEFAULTS);
        exercise.load();
        exercise.with("copy/deep/ladder (2).java.txt", LADDER)
                .with("copy/Scratch.java", "void main() {}")
                .with("renamed/Main.java", LADDER)
                .with("renamed/LadderTest.java", TEST)
                .with("unclear/Main.java", LADDER)
                .with("unclear/Hello.java", "void main() {}")
                .with("wrong/Ladder.java", LADDER.replace("range(0", "range(1"));

        assertThat(SampleExercise.failures(exercise.gradeFolder("copy"))).isEmpty();
        assertThat(SampleExercise.failures(exercise.gradeFolder("renamed"))).isEmpty();
        assertThat(SampleExercise.failures(exercise.gradeFolder("wrong")))
                .startsWith("ladder.asks")
                .doesNotContain("ladder.rung");
        assertThatThrownBy(() -> exercise.gradeFolder("unclear"))
                .hasMessageContaining("different files that could be the class Ladder: Hello.java, Main.java");
        assertThat(folder.resolve("course/labs/own/mutants")).isNotEmptyDirectory();
    }
}
