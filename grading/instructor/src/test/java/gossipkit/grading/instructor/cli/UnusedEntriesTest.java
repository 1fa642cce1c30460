package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Emmy's code scores 80, and Kurt has handed in nothing. */
class UnusedEntriesTest {

    private MarksDesk desk;
    private String roster;

    @BeforeEach
    void open(@TempDir Path folder) {
        desk = new MarksDesk(folder);
        roster = desk.table("roster", "Name,Group~Emmy,Owls~Kurt,Owls");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name,mark,points,days,reason~Emmy,70,5,0,x | "points" and "days" do not count
            name,mark,points,reason~Owls,,5,x~Emmy,70,,y | Emmy: "points" does not count
            name,mark,until,reason~Emmy,70,2027-03-04,x | "mark" replaces
            name,until~Emmy,2027-03-04                 | does not check hand-in times
            name,days,until~Emmy,0,2027-03-04          | excuses any delay
            name,points,reason~Emmy,30,x               | change the mark by 20.0
            name,points,days,reason~Emmy,5,9,x         | change the mark by 0.0
            name,days~Kurt,0                           | there is no mark
            name,points,until,reason~Kurt,5,2027-03-04,x | there is no submission
            name,days,pionts~Emmy,,5                   | column "pionts" of --adjust
            name,days,Late days~Emmy,,5                | column "Late days" of --adjust
            name,,days~Emmy,5,                         | column 2 of --adjust
            """)
    void aCellWithoutEffectGetsANotice(String table, String notice) {
        assertThat(desk.run(80, roster, desk.table("adjust", table))).contains(notice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            parts: {code: 90, essay: 10} | name,essay~Kurt,5                   | "essay" does not count
            parts: {code: 90, essay: 10} | name,essay,mark,reason~Emmy,5,70,x  | "essay" does not count
            deadline: 2027-03-01 12:00   | name,until~Emmy,2027-03-01 12:00    | the deadline itself
            """)
    void aCellThatTheCourseLeavesWithoutEffectGetsANotice(String course, String table, String notice) {
        desk.course(course);

        assertThat(desk.run(20, roster, desk.table("adjust", table))).contains(notice);
    }

    @Test
    void anExtensionBeforeATeamMembersGetsANotice() {
        String team = desk.table("groups", "name,group~Emmy Noether,Emmy~Kurt,Emmy");
        String adjust = desk.table("adjust", "name,until~Emmy Noether,2027-03-03~Kurt,2027-03-04");

        assertThat(desk.run(80, desk.table("roster", "Name~Emmy Noether~Kurt"), team, adjust))
                .containsOnlyOnce("has a later due time");
    }

    @Test
    void aPartDoesNotCountInABatchOfTests() {
        desk.course("parts: {code: 90, essay: 10}");

        assertThat(desk.run(Work.TESTS, Score.of(Points.of(50), "half"), desk.table("adjust", "name,essay~Emmy,5")))
                .contains("--tests ignores the parts");
    }

    @Test
    void otherDaysInBothTablesGetANotice() {
        assertThat(desk.run(80, desk.table("late", "Emmy,2"), desk.table("adjust", "name,days~Emmy,1")))
                .contains("\"days\" of 2 in --late does not count");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            late   | name,days,reason~Emmy,1,ill | the column "reason" is ignored
            late   | Emmy,-~name,days~Kurt,1     | stands above the header
            groups | Emmy,Bats~name,group~Kurt,Bats | stands above the header
            groups | name,group,team~Emmy,A,Bats | the column "team" is ignored
            groups | name,group~Emmy,none        | puts this learner into Owls
            """)
    void anIgnoredLineOrColumnIsNamed(String option, String table, String warning) {
        assertThat(desk.run(80, roster, desk.table(option, table))).contains(warning);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Emmy,0 | name,mark,reason~Emmy,70,x
            Emmy,1 | name,points,days,reason~Emmy,30,1,x
            Emmy,0 | name,points,reason,tutor~Emmy,-80,x,Ann
            """)
    void entriesThatCountGetNoNotice(String late, String adjust) {
        assertThat(desk.run(80, desk.table("late", late), desk.table("adjust", adjust)))
                .doesNotContain("check Emmy");
    }
}
