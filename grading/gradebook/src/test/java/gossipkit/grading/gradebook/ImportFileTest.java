package gossipkit.grading.gradebook;

import static gossipkit.grading.gradebook.TestCourse.CANVAS;
import static gossipkit.grading.gradebook.TestCourse.MOODLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.gradebook.export.MarkExport;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImportFileTest {

    private static final String WORKSHEET = "Identifier\tFull name\tGrade\tMaximum grade\tFeedback comments\n";

    @TempDir
    private Path folder;

    @Test
    void moodleGetsItsWorksheetBackOnItsOwnScale() throws IOException {
        assertThat(course(MOODLE).handIn("Wei Li_13").imported())
                .containsExactly(
                        "Identifier,Full name,Email address,Grade,Maximum grade,Feedback comments",
                        "Participant 13,Wei Li,wei2@uni.example,17.50,20.00,\"a &lt;remark>\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ID;Vollständiger Name;Bewertung;Bestwertung;Feedback als Kommentar\nTeilnehmer/in7",
                "Identifiant;Nom complet;Note;Note maximale;Feedback par commentaires\nParticipant 7",
                "Identificador;Nombre completo;Calificación;Calificación máxima;Comentarios de retroalimentación\n"
                        + "Participante7"
            })
    void theWorksheetMayBeInAnotherLanguage(String start) throws IOException {
        assertThat(course(start + ";Emmy Noether;;8,000;\n")
                        .handIn("Emmy Noether_7_assignsubmission_file")
                        .imported()
                        .get(1))
                .endsWith(",Emmy Noether,7.00,\"8,000\",\"a &lt;remark>\"");
    }

    @Test
    void canvasGetsOneAssignmentAndWhoIsExcusedStaysSo() throws IOException {
        TestCourse course = course(CANVAS).handIn("byronada_21");

        assertThat(course.imported())
                .containsExactly(
                        "Student,ID,SIS Login ID,Section,Lab 2: SWIM (8)",
                        "Points Possible,,,,50.00",
                        "\"Byron, Ada\",21,ada,A,43.75");
        assertThat(course.graded().resolve(MarkExport.MARKS))
                .content()
                .contains("\"Hopper, Grace\",,,,,\"handed in nothing; the roster keeps EX");
        assertThat(course.summary()).contains("1 mark written to column \"Lab 2: SWIM (8)\", out of 50");
    }

    @Test
    void canvasGetsItsOwnColumnsWhereverTheyStand() throws IOException {
        String export = "Swim (8),Notes,Section,Student,ID\n8,,,Points\u00a0Possible,\n,shy,A,Ada,21\n";

        assertThat(course(export).handIn("ada").imported()).endsWith("A,Ada,21,7.00");
    }

    @Test
    void anyOtherTableGetsAColumnMore() throws IOException {
        assertThat(course("Class of 2026;;\nFirst name;Last name;\nAda;Byron;\n")
                        .handIn("byronada_21")
                        .imported())
                .containsExactly("First name,Last name,swim", "Ada,Byron,87.5");
    }

    @ParameterizedTest
    @CsvSource({"lab 1,Lab 1 (1)", "LAB10,Lab 10 (3)", "again,Lab 1 again (2)", "Swimming (4),Swimming (4)"})
    void anAssignmentIsChosenByWholeWords(String wanted, String chosen) throws IOException {
        assertThat(manyAssignments().column(wanted).handIn("ada").imported().get(0))
                .isEqualTo("Student,ID,Section," + chosen);
    }

    @ParameterizedTest
    @CsvSource({"swim,has no assignments", "lab,has 3 assignments"})
    void noAssignmentIsGuessed(String wanted, String error) {
        assertThatThrownBy(() -> manyAssignments().column(wanted).handIn("ada"))
                .hasMessageContainingAll(error, "--column", "\"Lab 10 (3)\"");
    }

    private TestCourse manyAssignments() throws IOException {
        return course("""
        Student,ID,Group,Section,Lab 1 (1),Lab 1 again (2),Lab 10 (3),Swimming (4)
        Points Possible,,,,5,5,5,5
        Ada,21,Owls,A,,,,
        """);
    }

    @Test
    void aMaximumMustBeKnownAndPositive() {
        for (String roster : new String[] {
            CANVAS.replace("50.00", "0.00"),
            CANVAS.replace("50.00", ""),
            CANVAS.replaceAll(".*Points Possible.*", ""),
            MOODLE.replace("20.00", "-1"),
            MOODLE.replace("20.00", ""),
            MOODLE.replaceFirst("20.00", "10")
        }) {
            assertThatThrownBy(() -> course(roster).handIn("ada"))
                    .isInstanceOf(UsageError.class)
                    .hasMessageMatching("(?i).*maximum.*again");
        }
    }

    @Test
    void anEmptyMaximumIsThatOfTheOtherRows() throws IOException {
        assertThat(course(MOODLE.replaceFirst("20.00", "")).handIn("zoe").summary())
                .contains("out of 20");
    }

    @Test
    void otherMarksAreReplacedOnlyOnRequest() throws IOException {
        TestCourse asked = course(CANVAS).column("essay").overwriting().handIn("ada");
        TestCourse unasked = course(CANVAS).column("essay").handIn("ada");

        assertThat(asked.imported()).contains("\"Byron, Ada\",21,ada,A,8.75");
        assertThat(unasked.imported()).noneMatch(line -> line.contains("Byron"));
        assertThat(unasked.summary())
                .contains("already has 9.00: add --overwrite to replace it with 8.75", "1 mark is not written");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2,00|not passed: 10.0 of 100|17.50|#",
                "2.00|not passed: 10.0 of 100 Sorry|17.50|# Sorry",
                "2.00|<p>not passed: 10.0 of 100</p><p>See me</p>|17.50|<p>#</p><p>See me</p>",
                "''|You have not passed: 10.0 of 100 is too few|17.50|You have not passed: 10.0 of 100 is too few"
            })
    void aRegradeReplacesOnlyWhatTheKitHasWritten(String grade, String comment, String newGrade, String newComment)
            throws IOException {
        String row = course(WORKSHEET + "Participant 7\tEmmy\t" + grade + "\t20\t" + comment)
                .exported(0, "2.00", "not passed: 10.0 of 100")
                .handIn("emmy")
                .imported()
                .get(1);

        assertThat(row.replace("\"", ""))
                .isEqualTo("Participant 7,Emmy," + newGrade + ",20," + newComment.replace("#", "a &lt;remark>"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "17.5|Well done",
                "12.00|not passed: 10.0 of 100",
                "4.00|not passed: 20.0 of 100",
                "12.00|Marked on paper"
            })
    void aRegradeLeavesOutTheRowsOfTheInstructor(String grade, String comment) throws IOException {
        assertThat(course(WORKSHEET + "Participant 7\tEmmy\t" + grade + "\t20\t" + comment)
                        .exported(0, "2.00", "not passed: 10.0 of 100")
                        .handIn("emmy")
                        .imported())
                .containsExactly("Identifier,Full name,Grade,Maximum grade,Feedback comments");
    }

    @ParameterizedTest
    @ValueSource(strings = {MOODLE, CANVAS})
    void anEarlierWholeRosterIsRemovedWhereItsUploadWouldDoHarm(String roster) throws IOException {
        TestCourse course = course(roster).handIn("zoe", "ada");
        Path earlier = Files.writeString(course.graded().resolve(MarkExport.IMPORT), roster);

        course.graded();

        assertThat(earlier).doesNotExist();
    }

    @Test
    void aGuessedCodePageNeverChangesACommentOnThePlatform() throws IOException {
        Charset polish = Charset.forName("Windows-1250");
        String roster = WORKSHEET + "Participant 7\tEmmy\t\t20\t\nParticipant 8\tMałgorzata\t\t20\t";

        assertThat(new TestCourse(folder, roster + "mały błąd", polish)
                        .handIn("emmy")
                        .imported())
                .startsWith("Identifier,Full name,Grade,Maximum grade", "Participant 7,Emmy,17.50,20");
        assertThat(new TestCourse(folder, roster + "dobrze", polish)
                        .handIn("emmy")
                        .imported())
                .endsWith("Participant 7,Emmy,17.50,20,\"a &lt;remark>\"");
    }

    @Test
    void aMarkFollowsTheIdIfTheCodePageIsGuessedWrongly() throws IOException {
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "file names are not UTF-8 here");
        String roster = WORKSHEET + "Participant 8\tMałgorzata Dąbrowska\t\t20\t";
        TestCourse course = new TestCourse(folder, roster, Charset.forName("Windows-1250"));

        assertThat(course.handIn("Małgorzata Dąbrowska_8_assignsubmission_file")
                        .imported()
                        .get(1))
                .startsWith("Participant 8,")
                .contains(",17.50,");
    }

    @Test
    void noCellIsAFormulaAndMoodleStillShowsTheSameComment() throws IOException {
        assertThat(course("Name,=Note,Bonus\n@Emmy,=1+1,-2.5\n-2+3,-,+1\n")
                        .handIn("emmy")
                        .imported())
                .containsExactly("Name,'=Note,Bonus,swim", "'@Emmy,'=1+1,-2.5,87.5", "'-2+3,-,+1,");
        assertThat(course(WORKSHEET + "Participant 7\tEmmy\t\t20\t- good")
                        .handIn("emmy")
                        .imported())
                .endsWith("Participant 7,Emmy,17.50,20,\"&#45; good\"");
    }

    private TestCourse course(String roster) throws IOException {
        return new TestCourse(folder, roster);
    }
}
