package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.gradebook.TestCourse;
import gossipkit.grading.gradebook.export.MarkRow;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.reading.Adjustments;
import gossipkit.grading.gradebook.table.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lines that the cohort report proposes for {@code --adjust} do what it says. */
class AdjustLinesTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"parts: {code: 80, essay: 20}|0|POINTS|15|87.0", "late: {perDay: 10, maxDays: 1}|2|DAYS|1|80.0"})
    void aMissingFactGivesAMarkOnlyOnceItIsFilledIn(String course, int days, String blank, String value, String mark) {
        MarksDesk desk = new MarksDesk(folder);
        desk.course("deadline: 2027-03-01 23:59 CET, " + course);
        desk.run(90, desk.table("late", "name,days~Emmy," + days));
        String line = lineOf(desk.sheet().rows().getFirst());

        assertThatThrownBy(() -> desk.run(90, desk.table("adjust", line))).hasMessageContaining(blank);
        desk.run(90, desk.table("adjust", line.replace(blank, value)));

        assertThat(desk.sheet().rows().getFirst().mark().orElseThrow().text()).isEqualTo(mark);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"DRAFT|Emmy,,77.5,,,,reviewed", "LATE|Emmy,,,1,,,", "LIMIT|Emmy,0,,,,,reviewed"})
    void aLineThatKeepsAMarkChangesNeitherPointsNorPass(Notice.Kind kind, String expected) throws IOException {
        TestCourse doubted = course("Name\nEmmy\n", "emmy").late("Emmy,1").noticed(new Notice(kind, "a doubt"));
        MarkRow before = rowsOf(doubted).getFirst();

        MarkRow after = rowsOf(course("Name\nEmmy\n", "emmy").late("Emmy,1").adjust(lineOf(before)))
                .getFirst();

        assertThat(lineOf(before)).endsWith("\n" + expected + "\n");
        assertThat(after).returns(before.mark(), MarkRow::mark).returns(before.result(), MarkRow::result);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Name,ID~Wei Li,1041~Wei Li,1042~Emmy,7",
                "Name,ID~=1+1,ada~\"Byron, Ada\",ab~Emmy,7",
                "Name~@Ada Byron~Kurt; G~Emmy",
                "Identifier,Full name,Grade,Maximum grade~Participant 1,Wei Li,,10~Participant 2,Wei Li,,10~Participant 3,Emmy,,10"
            })
    void eachLineNamesOneLearnerAndIsNoFormula(String table) throws IOException {
        String roster = table.replace('~', '\n');
        List<String> lines = rowsOf(course(roster, "emmy")).stream()
                .filter(row -> row.decision().isPresent())
                .map(AdjustLinesTest::lineOf)
                .toList();

        List<MarkRow> rows = rowsOf(course(roster, "emmy").adjust(String.join("", lines)));

        assertThat(lines).hasSize(2).noneMatch(line -> line.matches("(?s).*[\n,]\"?[=@].*"));
        assertThat(rows)
                .allMatch(row -> row.mark().isPresent() && row.decision().isEmpty());
    }

    @Test
    void aSubmissionWithAFormulaAsItsNameCanBeGivenToItsAuthor() throws IOException {
        MarkRow stranger = rowsOf(course("Name\nEmmy\n", "=work")).getLast();

        List<MarkRow> rows =
                rowsOf(course("Name\nEmmy\n", "=work").adjust(lineOf(stranger).replace("NAME", "Emmy")));

        assertThat(lineOf(stranger)).contains(",./=work,");
        assertThat(rows).singleElement().returns(List.of("=work"), MarkRow::submissions);
    }

    @Test
    void oneOfSeveralSubmissionsCanBeChosen() throws IOException {
        String line = lineOf(rowsOf(course("Name\nEmmy\n", "emmy", "emmy.zip")).getFirst());

        List<MarkRow> rows =
                rowsOf(course("Name\nEmmy\n", "emmy", "emmy.zip").adjust(line.replace("SUBMISSION", "emmy.zip")));

        assertThat(rows)
                .singleElement()
                .returns(List.of("emmy.zip"), MarkRow::submissions)
                .returns(MarkRow.Result.PASSED, MarkRow::result);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"name,mark,points,days,until,commit,reason", "Name,Mark,Reason", "name,points,mark,until,reason"
            })
    void aSecondHeaderWithOtherColumnsIsNamed(String own) throws IOException {
        Path table = Files.writeString(
                folder.resolve("joined.csv"),
                own + "\nEmmy,60\nname,points,mark,days,commit,submission,reason\nEmmy,,93.5,,,,reviewed\n");

        assertThatThrownBy(() -> Table.read(table, Adjustments.layout(CourseTerms.NONE), _ -> {}))
                .hasMessageContainingAll("differs from", "keep one of them");
    }

    @Test
    void aTableWithOtherColumnsRefusesThePastedLines() throws IOException {
        String line = lineOf(rowsOf(course("Name\nEmmy\nKurt\n", "emmy")).getLast());

        assertThatThrownBy(() -> course("Name\nEmmy\nKurt\n", "emmy").adjust("name,mark,reason\nEmmy,50,oral\n" + line))
                .isInstanceOf(UsageError.class);
    }

    private TestCourse course(String roster, String... submissions) throws IOException {
        return new TestCourse(folder, roster).handIn(submissions);
    }

    private static List<MarkRow> rowsOf(TestCourse course) {
        course.graded();
        return course.book().export().sheet().rows();
    }

    private static String lineOf(MarkRow row) {
        return row.decision().orElseThrow().csv();
    }
}
