package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.report.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class TestsOnlyPassMarkTest {
    private static final String GATE = "class Gate {\nstatic boolean opens(int key) {\nreturn key == 7;\n}\n}\n";
    private static final String NEGATION = """
            id: own-opens-condition-1
            origin: pit
            --- a/Gate.java
            +++ b/Gate.java
            @@ -3,1 +3,1 @@
            -return key == 7;
            +return key != 7;
            """;

    @TempDir
    private Path folder;

    private SampleExercise exercise;
    private Path card;

    @BeforeEach
    void writeExercise() throws IOException {
        exercise = new SampleExercise(folder)
                .with("in/Gate.java", GATE)
                .with(
                        "in/GateTest.java",
                        "class GateTest { @org.junit.jupiter.api.Test void a() { assert Gate.opens(7) && !Gate.opens(8); } }");
        card = folder.resolve("course/labs/own/lab.yaml");
    }

    private LabImport estimating(int bareCallPoints) {
        return new LabImport(new CourseFolder(folder.resolve("course")), "own", alone -> bareCallPoints, what -> {});
    }

    private String importWithEstimate(int bareCallPoints) {
        return estimating(bareCallPoints).from(folder.resolve("in"), exercise.options("--tests-only"));
    }

    private String updateWithEstimate(int bareCallPoints) {
        return estimating(bareCallPoints).update(Optional.empty(), SampleExercise.DEFAULTS);
    }

    @Test
    @Tag("weekly")
    void thePassMarkFollowsTheEstimateUntilTheTeacherSetsIt() throws IOException {
        importWithEstimate(41);
        assertThat(card).content().contains("passMark: 71");
        Schemas.assertValid(card);

        assertThat(updateWithEstimate(60)).contains("80 instead of 71").doesNotContain("New mutant", "Removed mutant");

        Files.writeString(card, Files.readString(card).replace("passMark: 80", "passMark: 50"));
        assertThat(updateWithEstimate(100)).contains("50 in lab.yaml, as you have set it");
        assertThat(card).content().contains("passMark: 50");
    }

    @Test
    @Tag("weekly")
    void anUpdateOfAnEarlierLabListsItsNewMutantsAndPassMark() throws IOException {
        importWithEstimate(0);
        Files.writeString(card, Files.readString(card).replaceFirst(" *writtenPassMark.*\n", ""));
        exercise.with("course/labs/own/mutants/own-opens-condition-1.diff", NEGATION)
                .with("course/labs/own/mutants/own-mine.diff", NEGATION.replace("origin: pit", "origin: kit"))
                .with("course/labs/own/mutants/equivalent-mutations.txt", "# mine");

        assertThat(updateWithEstimate(30))
                .containsPattern("Removed mutant: +own-opens-condition-1: return key != 7;")
                .containsPattern("New mutant: +own-opens-condition-1: return key == 7 && false;")
                .contains("65 instead of 50")
                .doesNotContain("own-mine", "own-opens-result");
        assertThat(card.resolveSibling("mutants/own-mine.diff")).exists();
        assertThat(card.resolveSibling("mutants/equivalent-mutations.txt")).hasContent("# mine");
    }

    @Test
    void aLabThatBareCallsSolveIsWrittenOnlyIfTheCourseSetsItsPassMark() throws IOException {
        assertThatThrownBy(() -> importWithEstimate(100)).hasMessageContaining("check nothing would get 100");
        assertThat(card).doesNotExist();

        exercise.with("course/course.yaml", "labs: {own: {passMark: 60}}");
        importWithEstimate(100);
        assertThat(card).exists();
    }
}
