package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.instructor.batch.Regrade;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.Score;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinalMarkTest {
    private static final String LATE = "deadline: 2027-03-01 23:59 CET, late: {grace: 15m, perDay: 10%, maxDays: 2}";
    private static final String PARTS = "parts: {code: 60, tests: 30, essay: 10}";

    private MarksDesk desk;

    @BeforeEach
    void open(@TempDir Path folder) {
        desk = new MarksDesk(folder);
    }

    @Test
    void theReportShowsTheWholeSum() {
        desk.course(LATE + ", " + PARTS);
        desk.run(
                90,
                handedIn("2 March 2027, 8:00 AM", ""),
                desk.table("adjust", "name,essay,points,reason~Emmy,6,,short~Emmy,,3,helped"));

        assertThat(desk.account())
                .containsExactly(
                        "final mark: 70.5 of 100, passed",
                        "code: 54.0 of 60 (score 90.0 of 100)",
                        "tests: 15.0 of 30 (score 50.0 of 100)",
                        "essay: 6.0 of 10 (short)",
                        "hand-in time: 2027-03-02 08:00",
                        "1 day late, 10% of 75.0 for each day: -7.5",
                        "helped: +3.0");
        assertThat(desk.out("final.csv")).content().contains(",90.0,70.5,true,");
        assertThat(desk.out("moodle/marks.csv")).content().contains(",14.10,");
    }

    @Test
    void aMissingPartGivesNoMark() {
        desk.course(PARTS);

        assertThat(desk.run(90)).contains("no mark for Emmy: no points are entered yet for essay");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2 March 2027, 12:14 AM|''|,|80.0",
                "2 March 2027, 12:15 AM|''|,|72.0",
                "2 March 2027, 11:59 PM|''|,|72.0",
                "3 March 2027, 12:00 AM|''|,|64.0",
                "4 March 2027, 12:00 AM|''|,|''",
                "4 March 2027, 9:00 PM|''|2027-03-04,|80.0",
                "4 March 2027, 9:00 PM|''|2027-03-04 12:00 CET,|72.0",
                "4 March 2027, 9:00 PM|''|,0|80.0",
                "4 March 2027, 9:00 PM|Extension granted until: Friday, 5 March 2027, 9:00 AM|,|80.0",
                "-|10 mins 5 secs late|,|80.0",
                "-|1 hour late|,|72.0"
            })
    void latenessFollowsTheCourse(String time, String status, String untilAndDays, String mark) {
        desk.course(LATE);
        desk.run(80, handedIn(time, status), desk.table("adjust", "name,until,days~Emmy," + untilAndDays));

        assertThat(desk.out("final.csv"))
                .content()
                .contains(mark.isEmpty() ? ",,,,\"3 days late" : ",80.0," + mark + ",");
    }

    @Test
    void aDeadlineAloneCostsNothing() {
        desk.course("deadline: 2027-03-01");
        desk.run(80, handedIn("9 March 2027, 9:00 PM", "8 days late"));

        assertThat(desk.out("final.csv")).content().contains(",80.0,80.0,");
    }

    @Test
    void doubtfulTimesAreListedAndUnreadableOnesRefused() {
        desk.course(LATE);

        assertThat(desk.run(80)).contains("hand-in time is unknown");
        assertThat(desk.run(80, handedIn("2 March 2027, 8:00 AM", ""))).contains("time zones");
        assertThatThrownBy(() -> desk.run(80, handedIn("02/03/27", "")))
                .hasMessageContainingAll("line 2", "is no time");
    }

    @Test
    void onlyAMarkThatTheInstructorSetsMakesUpForAGuarantee() {
        Score broken = Score.of(Points.of(90), "broken").withCause("it breaks a guarantee");
        desk.run(MarkingScheme.Work.CODE, broken, desk.table("adjust", "Emmy,20,effort"));
        assertThat(desk.account()).startsWith("final mark: 89.0 of 100, not passed");

        desk.course(LATE + ", " + PARTS);
        desk.run(MarkingScheme.Work.CODE, broken, desk.table("adjust", "name,mark,days,reason~Emmy,75,9,oral exam"));
        assertThat(desk.account())
                .containsExactly("final mark: 75.0 of 100, passed", "set by your instructor: oral exam");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name,essay~Emmy,11|from 0 to 10",
                "name,essay~Emmy,7,5|decimals with a point",
                "name,mark~Emmy,50|needs a reason",
                "name,essay~Emmy,1~Emmy,2|earlier line",
                "name,until~Emmy,3/4/27|write 2027-04-03 or 2027-03-04",
                "name,until~Emmy,2026-03-04|before the deadline",
                "name,until~Emmy,14/3/100|before the deadline",
                "name,until~Emmy,2027-03-04 9:00 UTC|another time zone",
                "name,until,days~Emmy,2027-03-04,1|both late days and an extension",
                "name,days,reason~Emmy,,ill|only a reason",
                "name,esay~Emmy,1|until, essay"
            })
    void aBadTableStopsBeforeAnythingIsWritten(String table, String cause) {
        desk.course(LATE + ", " + PARTS);

        assertThatThrownBy(() -> desk.run(80, desk.table("adjust", table)))
                .isInstanceOf(UsageError.class)
                .hasMessageContainingAll("adjust.csv, line", cause);
        assertThat(desk.out("")).doesNotExist();
    }

    @Test
    void termsStayUntilTheyAreReplacedOrDeleted() throws IOException {
        desk.run(
                80,
                handedIn("-", "2 days late"),
                "--late-from-roster",
                "--late-cost=3",
                desk.table("adjust", "Emmy,1,typo"));
        String first = Files.readString(desk.out("final.csv"));

        assertThat(desk.run(80))
                .contains(
                        "add --forget adjust",
                        "using --adjust (" + desk.out("terms/adjust.csv"),
                        "fresh one with --roster");
        assertThat(desk.out("final.csv")).content().isEqualTo(first).contains(",75.0,");
        assertThat(desk.out("moodle/marks.csv")).doesNotExist();
        Files.delete(desk.out("terms/late-from-roster.txt"));
        desk.run(80, desk.table("adjust", "Emmy,2,typos"));
        desk.run(80);
        assertThat(desk.account()).startsWith("final mark: 82.0 of 100, passed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            adjust | Emmy,1,typo | Emmy,5,typos | 85.0
            late   | Emmy,1      | Emmy,2       | 60.0
            """)
    void anEditedTableStopsTheRunUntilItIsNamedAgain(String option, String before, String after, String mark) {
        desk.run(80, desk.table(option, before));
        String edited = desk.table(option, after);

        assertThatThrownBy(() -> desk.run(80)).hasMessageContainingAll(option + ".csv differs", "with --" + option);

        desk.run(80, edited);
        desk.run(80);
        assertThat(desk.account()).first().asString().startsWith("final mark: " + mark);
    }

    @Test
    void theSavedCopyCountsIfItIsNamedOrItsOriginIsGone() throws IOException {
        desk.run(80, desk.table("adjust", "Emmy,1,typo"), desk.table("late", "Emmy,1"));
        desk.table("adjust", "Emmy,5,of the next lab");
        Files.delete(desk.write("late.csv", ""));

        desk.run(80, "--adjust=" + desk.out("terms/adjust.csv"));

        assertThat(desk.run(80))
                .contains(
                        "cannot find the original of " + desk.out("terms/adjust.csv"),
                        "cannot find the original of " + desk.out("terms/late.csv"));
        assertThat(desk.account()).first().asString().startsWith("final mark: 71.0");
    }

    @Test
    void aForgottenCourseStopsTheRun() {
        desk.writeRecord("terms/course.txt", "ds\n");

        assertThatThrownBy(() -> desk.run(80)).hasMessageContaining("add --course ds");
    }

    @Test
    void compareSeesTheVerdictOfTheFinalMark(@TempDir Path other) {
        MarksDesk stricter = new MarksDesk(other);
        stricter.course("passMark: 75");
        for (MarksDesk one : List.of(desk, stricter)) {
            one.run(90, one.table("late", "Emmy,2"));
            one.write("out/grades.csv", "name,folder\nEmmy_7,Emmy_7\n");
            one.write("out/reports/Emmy_7/report.json", "{\"verdict\":\"GRADED\",\"score\":90.0,\"passed\":true}");
        }

        assertThat(Regrade.changes(desk.out(""), stricter.out("")))
                .containsExactly(
                        "Emmy_7: score 90.0, final mark 70.0 passed -> score 90.0, final mark 70.0 not passed\n");
    }

    private String handedIn(String time, String status) {
        return desk.table(
                "roster",
                "Identifier|Full name|Status|Grade|Maximum grade|Last modified (submission)~Participant 7|Emmy|Submitted - "
                        + status + "||20|" + time);
    }

    @Test
    void aSecondLabLeavesTheMarksAndAdjustmentsOfTheFirst() {
        desk.run(80, desk.table("adjust", "Emmy_7,5,appeal"));

        desk.lab("seal");
        assertThatThrownBy(() -> desk.run(40)).hasMessageContainingAll("results of the lab versions", "--out");
        assertThat(desk.out("final.csv")).content().contains(",80.0,85.0,");

        desk.lab("versions");
        desk.run(80);
        assertThat(desk.out("final.csv")).content().contains(",80.0,85.0,");
    }

    @Test
    void aSecondTableNamesTheLinesThatItDrops() {
        desk.run(80, desk.table("adjust", "Emmy,1,typo~Emmy,2,help"));

        assertThat(desk.run(80, desk.table("adjust", "Emmy,2,help")))
                .contains("no longer count (1): Emmy, 1, typo", "adjusted for Emmy: final mark: 82.0 of 100");
    }

    @Test
    void theScreenSaysWhatBecameOfLateness() {
        desk.course(LATE);
        String roster = handedIn("2 March 2027, 8:00 AM", "8 hours late");

        assertThat(desk.run(80, roster)).contains("1 day late", "no notices");
        assertThat(desk.run(80, handedIn("2 March 2027, 8:00 AM", "1 day 8 hours late")))
                .contains("8 hours late on the platform, and counts as 1 day late: to confirm or change that");
        assertThat(desk.run(80, roster, desk.table("adjust", "name,until~Emmy,2027-03-04")))
                .contains("extension until 2027-03-04")
                .doesNotContain("late on the platform");
    }

    @Test
    void aLearnerWhoHasHandedInNothingIsListedWithTheExtension() {
        desk.course(LATE);

        assertThat(desk.run(
                        80, desk.table("roster", "Name~Emmy~Kurt"), desk.table("adjust", "name,until~Kurt,2027-03-04")))
                .contains("no mark for Kurt: handed in nothing, but has an extension until 2027-03-04");
    }
}
