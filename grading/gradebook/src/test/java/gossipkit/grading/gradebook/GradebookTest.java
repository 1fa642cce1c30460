package gossipkit.grading.gradebook;

import static gossipkit.grading.gradebook.TestCourse.CANVAS;
import static gossipkit.grading.gradebook.TestCourse.MOODLE;
import static gossipkit.grading.gradebook.TestCourse.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.gradebook.export.MarkExport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GradebookTest {

    private static final String TEAMS = "Name,Team\nEmmy,Owls\nKurt,Owls\nMax,Larks\n";

    @TempDir
    private Path folder;

    @Test
    void whatIsUnclearGetsNoMark() throws IOException {
        TestCourse course =
                course(MOODLE).handIn("wei li.zip", "Nobody_99_assignsubmission_file", "zoe.zip", "11.java");

        assertThat(course.imported()).noneMatch(line -> line.contains("17.50"));
        assertThat(course.summary())
                .contains(
                        "wei li.zip: fits 2 learners",
                        "Nobody_99: fits nobody",
                        "has several submissions: 11.java, zoe.zip",
                        "Wei Li (13): no submission is clearly theirs: see wei li.zip")
                .contains("""
                3 learners: 0 passed, 0 not passed, 3 without a mark; 2 submissions fit nobody
                0 marks written to column "Grade", out of 20
                """);
    }

    @Test
    void manyValuesInIgnoredColumnsShareOneNotice() throws IOException {
        TestCourse course = course(TEAMS)
                .handIn("Owls")
                .adjust("name,points,reason,a,b,c,d,e,f\nEmmy,1,bonus,1,2,3,4,5,6\nKurt,1,bonus,1,,,,,x");

        assertThat(course.summary())
                .contains("Emmy: the values in 6 columns of --adjust, such as \"a\", do not count")
                .contains("Kurt: the value in the column \"a\" of --adjust does not count");
    }

    @Test
    void overlongNamesStillFitBetweenTables() throws IOException {
        String name = "Emmy ".repeat(100);
        TestCourse course = course("Name,ID\n" + name + "Noether,1041\n" + name + "Goebel,1042\n")
                .handIn("1041", "1042")
                .adjust(name + "Goebel,2,bonus");

        assertThat(course.imported()).endsWith(name + "Noether,1041,87.5", name + "Goebel,1042,89.5");
    }

    @Test
    void theRecordOfExportsMayBeLargerThanOtherTexts() throws IOException {
        TestCourse course = course(TEAMS).exported(2, "50.0", "a".repeat(11_000_000));

        assertThat(course.handIn("Owls").imported()).contains("Emmy,Owls,87.5");
    }

    @Test
    void anAdjustmentGivesAMarkToWhoHandedInNothing() throws IOException {
        TestCourse course = course(CANVAS.replace("EX", "")).handIn("ada").adjust("grace,0,no excuse");

        assertThat(course.imported()).endsWith("\"Hopper, Grace\",22,grace,A,0.00");
        assertThat(course.book().export().problems()).isEmpty();
        assertThat(course.summary()).contains("1 is 0; 1 is from --adjust, without a submission");
    }

    @Test
    void anAdjustmentDoesNotHideAFileThatMayBeTheLearners() throws IOException {
        TestCourse course = course(MOODLE).handIn("wei li.zip").adjust("wei1,5,found a typo");

        assertThat(course.imported()).noneMatch(line -> line.contains("Wei Li"));
    }

    @Test
    void lateDaysAloneGiveNoMark() throws IOException {
        TestCourse course = course(PLAIN).handIn("work.zip").late("Emmy Noether,2");

        assertThat(course.imported()).contains("Noether,Emmy,3071,");
        assertThat(course.summary()).contains("no mark for Emmy Noether: handed in nothing, but has late days");
    }

    @Test
    void aSubmissionWithoutAScoreIsListedWithTheReason() throws IOException {
        Gradebook book = course(PLAIN)
                .handIn("3071.7z", "work.rar")
                .adjust("3071,5,helped")
                .book();
        book.withhold("3071.7z", "it cannot be opened");
        book.withhold("work.rar", "it is damaged");

        assertThat(book.export().summary(folder))
                .contains("no mark for Emmy Noether: it cannot be opened", "0 marks written")
                .containsPattern("work.rar: fits nobody.*; also it is damaged");
    }

    @Test
    void eachMemberOfATeamHasTheirOwnAdjustments() throws IOException {
        String late = "Team,Days late\nOwls,1\n";
        assertThat(course(TEAMS).handIn("owls.zip").late(late).account("owls.zip"))
                .contains("1 day late: -10.0");

        TestCourse course =
                course(TEAMS).handIn("owls.zip", "larks.zip").late(late).adjust("Kurt,-20,was absent");

        assertThat(course.imported()).endsWith("Emmy,Owls,77.5", "Kurt,Owls,57.5", "Max,Larks,87.5");
        assertThat(course.account("owls.zip")).singleElement().asString().contains("marked individually");
    }

    @Test
    void theFileOfOneMemberIsNotTheTeams() throws IOException {
        assertThat(course(TEAMS).handIn("emmy.zip").summary())
                .contains("Kurt: handed in nothing; if emmy.zip is the work of the whole team, rename it to Owls")
                .contains("1 mark written");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ada,1.5",
                "name,days\r\n\r\nada , 1.5\r\n,\r\ngrace,\r\n",
                "Days;Name\n1,5;Byron, Ada",
                "ada\t1.50",
                "byronada_21,1.4999999",
                "Student,SIS User ID,Days late\nAda Byron,555,1.5",
                "Last name,ID,Late days\nByron,21,1.5",
                "Week,3\nada,1.5\nname,days\ngrace,-"
            })
    void lateDaysAreReadAsSpreadsheetsSaveThem(String late) throws IOException {
        assertThat(course(CANVAS).handIn("byronada_21").late(late).account("byronada_21"))
                .endsWith("1.5 days late: -15.0");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "zoe,1~bob 1|is nobody",
                "zoe,1~Wei Li,1|fits 2 learners",
                "zoe,1~12,two|is not a number",
                "zoe,1~12,-1|is negative",
                "zoe,1~12,1,5|one cell too many",
                "zoe,1~11,2|earlier line",
                "Name,Email,Days~Wei Li,zoe@uni.example,1|does not agree",
                "Name,Email,Days~Zoe van Dijk,other@uni.example,1|has another id"
            })
    void aWrongLineIsNamed(String late, String error) throws IOException {
        TestCourse course = course(MOODLE).handIn("zoe");

        assertThatThrownBy(() -> course.late(late.replace('~', '\n')))
                .isInstanceOf(UsageError.class)
                .hasMessageContainingAll("sheet.csv, line 2, column", error);
    }

    @Test
    void aStudentNumberIsNotTakenForMoodlesNumber() throws IOException {
        TestCourse course = course(MOODLE).handIn("zoe").late("Student ID,Days\n11,1");

        assertThat(course.warnings).singleElement().asString().contains("line 2", "is nobody");
    }

    @Test
    void aLongListIsCutOnTheScreenButNotInTheFile() throws IOException {
        String roster = IntStream.range(0, 500)
                .mapToObj(number -> "learner" + number + "\n")
                .collect(Collectors.joining("", "Username\n", ""));
        TestCourse course = course(roster).handIn("learner499.zip", "learner499.java");

        assertThat(course.summary().lines())
                .hasSizeLessThan(25)
                .contains("... and 489 more: see final.csv")
                .anyMatch(line -> line.contains("learner499: has several submissions"));
        assertThat(course.graded().resolve(MarkExport.MARKS)).content().hasLineCount(501);
    }

    @Test
    void ifNothingFitsTheKnownColumnsAndLanguagesAreNamed() throws IOException {
        assertThat(course("ID,Volledige naam\nDeelnemer 11,Zoe\n")
                        .handIn("Zoe_11_assignsubmission_file")
                        .summary())
                .contains("no submission fits anybody", "Student ID", "English, German, French or Spanish");
        assertThatThrownBy(() -> course("Naam,Cijfer\nZoe,\n")).hasMessageContainingAll("Naam,Cijfer", "English");
    }

    private TestCourse course(String roster) throws IOException {
        return new TestCourse(folder, roster);
    }
}
