package gossipkit.grading.gradebook.platform;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.gradebook.TestCourse;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which rows of a platform's export are learners. */
class LearnerRowsTest {

    private static final String HASH = "0123456789abcdef0123456789abcdef01234567";
    private static final String CANVAS = """
            Student|ID|SIS Login ID|Section|Swim (8)
            Points Possible||||20
            Byron, Ada|21|ada|A|
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {"Total||35|40", "|Total|35|40", "Total: 2|||", "2|Count||40", "Écart type|||#DIV/0!", "|||40"})
    void aWorksheetsRowNeedsAParticipantsIdentifier(String sum) throws IOException {
        String header = "ID|Vollständiger Name|Bewertung|Bestwertung\n";
        String learners = "Teilnehmer/in7|Emmy Noether||20\nTeilnehmer/in8|Total||20\n";

        for (String worksheet : new String[] {header + learners + sum, header + sum + "\n" + learners}) {
            TestCourse course = new TestCourse(folder, worksheet).handIn("Emmy Noether_7", "Total_8");

            assertThat(course.summary()).contains("2 learners: 2 passed", "no notices");
            assertThat(course.imported())
                    .endsWith("Teilnehmer/in7,Emmy Noether,17.50,20", "Teilnehmer/in8,Total,17.50,20")
                    .hasSize(3);
        }
    }

    @Test
    void aSiteMayHaveItsOwnWordForAParticipant() throws IOException {
        TestCourse course = new TestCourse(folder, """
                Identifier|Full name|Grade|Scale
                Total: 1|||
                Candidate 7|Emmy Noether||fail   pass
                """).handIn("Emmy Noether_7");

        assertThat(course.summary()).contains("1 learner: 1 passed", "no notices");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Highest||||17",
                "Total|1|||17",
                "|Total: 1|||17",
                "Student, Test|99|" + HASH + "|A|",
                "test, Étudiant|99|" + HASH + "|A|",
                "prueba, Estudiante de|99|" + HASH + "|A|",
                "Teststudierende*r|99|" + HASH + "|A|",
                "测验学生|99|" + HASH + "|A|"
            })
    void aSumAndTheTestStudentAreNoLearnersOfCanvas(String row) throws IOException {
        assertThat(new TestCourse(folder, CANVAS + row)
                        .handIn("byronada_21_900_Gate.java")
                        .summary())
                .contains("1 learner: 1 passed", "no notices");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Student, Test|99|tstudent|A|",
                "Student, Test|99||A|",
                "Ek, Bob|99|" + HASH + "|A|",
                "Mean|99||A|"
            })
    void aNameOrALoginAloneDropsNobodyFromCanvas(String row) throws IOException {
        assertThat(new TestCourse(folder, CANVAS + row)
                        .handIn("byronada_21_900_Gate.java")
                        .summary())
                .contains("2 learners");
    }

    @Test
    void theTestStudentsUploadIsNoSubmission() throws IOException {
        TestCourse course = new TestCourse(folder, """
                LastName|FirstName|ID|SIS Login ID|Section|Swim (8)
                Points Possible|||||20
                Byron|Ada|21|ada|A|
                Student|Test|99|%s|A|
                """.formatted(HASH))
                .handIn("byronada_21_900_Gate.java", "studenttest_99_901_Gate.java");

        assertThat(course.summary()).contains("1 learner: 1 passed", "no notices");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            Last Name,First Name,Username,Swim [Total Pts: 20 Score] |8                     ; Byron,Ada,ada,    ; Highest,,,17
            Username,Last Name,Swim Points Grade <Numeric MaxPoints:20>,End-of-Line Indicator ; #ada,Byron,,#     ; ,Highest,17,
            """)
    void aRowWithoutTheIdThatAnUploadNeedsIsLeftOut(String header, String ada, String sum) throws IOException {
        TestCourse course = new TestCourse(folder, String.join("\n", header, ada, sum)).handIn("ada");

        assertThat(course.summary()).contains("1 learner: 1 passed", "no notices");
        assertThat(course.imported()).hasSize(2).last().asString().contains("17.50");
    }
}
