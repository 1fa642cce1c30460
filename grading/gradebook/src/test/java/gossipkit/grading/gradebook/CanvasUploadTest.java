package gossipkit.grading.gradebook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each submission earns 17.50 of 20. */
class CanvasUploadTest {

    private static final String OWLS = "owls_21_900_Gate.java";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"''", "12.00", "EX", "N/A"})
    void theFileToUploadHasOnlyTheChangedRows(String other) throws IOException {
        TestCourse course = course("", other).handIn("ada_21_900_Gate.java");

        assertThat(Files.readAllLines(course.graded().resolve("canvas/marks.csv")))
                .containsExactly("Student,ID,Section,Swim (8)", "Points Possible,,,20.00", "Ada,21,A,17.50");
        assertThat(course.summary())
                .contains("Complete/Incomplete", "Late Policies", "marks.csv (1 changed row)")
                .doesNotContain("gradebook.csv", "individually", "check Ada");
    }

    @Test
    void withoutAChangeThereAreNoSteps() throws IOException {
        assertThat(course("17.5", "17.50").handIn(OWLS).summary()).endsWith("no marks to upload.\n");
    }

    @ParameterizedTest
    @CsvSource({"'',-30,true", "12.00,0,true", "'',0,false", "17.5,0,false", "EX,-30,false"})
    void aGroupIsListedIfOneMarkWouldReplaceAnother(String cell, int points, boolean listed) throws IOException {
        String screen = course("", cell)
                .handIn(OWLS)
                .adjust("Grace," + points + ",share")
                .summary();

        assertThat(screen.contains("check Grace: the members' marks differ")).isEqualTo(listed);
        assertThat(screen).contains("individually");
    }

    @ParameterizedTest
    @CsvSource({
        "ada_LATE_21_900_Gate.java,15.50,'',late policy",
        "ada_21_900_Gate.java,20.00,0.00,Complete/Incomplete",
        OWLS + ",11.50,11.50,whole group",
        "ada_21_900_Gate.java,15.50,'',",
        "ada_LATE_21_900_Gate.java,17.50,'',",
        "ada_LATE_21_900_Gate.java,20.00,11.50,"
    })
    void aKeptMarkIsExplainedOnlyIfCanvasMayHaveMadeIt(String file, String ada, String grace, String cause)
            throws IOException {
        String screen = course(ada, grace)
                .exported(0, "17.50", "passed")
                .exported(1, "11.50", "passed")
                .handIn(file)
                .summary();

        assertThat(screen.lines().filter(line -> line.contains("Ada: the kit exported 17.50")))
                .hasSize(cause == null ? 0 : 1)
                .allMatch(line -> line.contains(cause));
    }

    @Test
    void notAssignedCannotBeCleared() throws IOException {
        assertThat(course("N/A", "").overwriting().handIn("ada").summary())
                .contains("not assigned to this learner", "no marks to upload")
                .doesNotContain("clear it");
    }

    private TestCourse course(String ada, String grace) throws IOException {
        String export = "Student,ID,Section,Swim (8)\nPoints Possible,,,20.00\nAda,21,A,%s\nGrace,22,A,%s\n";
        return new TestCourse(folder, export.formatted(ada, grace)).groups("name,group\nAda,Owls\nGrace,Owls");
    }
}
