package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.Schemas;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChangedMarksTest {
    private static final String LATE_DAY = ", \"LATE_DAYS\": \"1\", \"LATE_COST\": \"10\", \"MAX_DAYS\": \"none\"";

    private MarksDesk desk;

    @BeforeEach
    void open(@TempDir Path folder) {
        desk = new MarksDesk(folder);
    }

    @Test
    void aChangeIsListedOnceWithTheInputThatChanged() {
        assertThat(desk.run(60)).doesNotContain("last run");
        desk.inputs("better", 1);
        assertThat(desk.run(80))
                .contains("Emmy: 60.0 not passed -> 80.0 passed; the code changed; score: 60.0 -> 80.0; rule 21\n");
        desk.inputs("better", 2);
        assertThat(desk.run(75)).contains("; the seed changed;");
        assertThat(desk.run(75)).contains("differ from the last run: 0");
        Schemas.assertValid(desk.out("marks.json"));
    }

    @Test
    void junitIsNoCauseWhereOnlyTheKitsChecksRun() {
        recordOf190("90.0", true, "");

        assertThat(desk.run(80)).contains("; the kit's version changed;");
    }

    @Test
    void whatHadNoEffectIsNoCause() {
        desk.run(90);
        desk.inputs("tidied", 2);
        desk.course("passMark: 50, maxIfNotPassed: 10");

        assertThat(desk.run(90, "--late-cost=3", desk.table("adjust", "Emmy,-5,style")))
                .contains("-> 85.0 passed; points in --adjust: none -> -5.0; rule 26\n");
        assertThat(desk.run(90, desk.table("late", "Emmy,2")))
                .contains("-> 79.0 passed; late days: none -> 2; rule 19\n");
        assertThat(desk.run(90, "--forget=late-cost"))
                .contains("-> 65.0 passed; cost of a late day: 3 -> 10; rule 25\n");
        assertThat(desk.run(20, desk.table("adjust", "name,mark,reason~Emmy,55,oral")))
                .contains("-> 55.0 passed; mark in --adjust: none -> 55.0; rule 27\n");
    }

    @Test
    void aLostPassIsListedThoughThePointsStay() {
        desk.run(75);
        desk.course("passMark: 80");

        assertThat(desk.run(75)).contains("75.0 passed -> 75.0 not passed; pass mark: 70 -> 80; rule 23\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            passMark: 70       | 0 | 90.0 | ``                | 69.0 not passed; no pass limits the code to 69
            passMark: 70       | 1 | 80.0 | ``                | 59.0 not passed; no pass limits the code to 69, before late days are deducted
            maxIfNotPassed: 50 | 1 | 50.0 | `, "CAP": "50.0"` | 40.0 not passed; late days are now deducted after the limit
            """)
    void aMarkOfRelease190MovesWithTheRuleThatMovedIt(String course, int days, String old, String cap, String change) {
        desk.course(course);
        recordOf190(old, false, (days == 0 ? "" : LATE_DAY) + cap);
        Score broken = Score.of(Points.of(90), "broken").withCause("it breaks a guarantee");

        assertThat(desk.run(Work.CODE, broken, desk.table("late", "Emmy," + days)))
                .contains("Emmy: " + old + " not passed -> " + change + "; rule 23\n");
    }

    @Test
    void lateCodeThatPassesIsNoLongerLimited() {
        desk.course("passMark: 85, maxIfNotPassed: 50");
        recordOf190("50.0", false, LATE_DAY + ", \"CAP\": \"50.0\"");

        assertThat(desk.run(90, desk.table("late", "Emmy,1")))
                .contains(
                        "-> 80.0 not passed; the limit now applies only to the score of code that does not pass; rule 23\n");
    }

    @Test
    void theStarterIsNamedAsTheCause() {
        recordOf190("90.0", true, "");

        assertThat(desk.run(Work.CODE, Score.of(Points.of(90), "stubs").withStarter(true)))
                .contains("Emmy: 90.0 passed -> 0.0 not passed; the untouched starter counts as 0; rule 22\n");
    }

    /** Replaces the record of a run with one as release 1.9.0 wrote it for a score of 90. */
    private void recordOf190(String mark, boolean passed, String moreFactors) {
        desk.run(90);
        desk.write("out/marks.json", """
                {"lab": "versions", "migrated": false, "marks": [{"key": "", "name": "Emmy", "submission": "Emmy_7",
                 "mark": "%s", "passed": %s, "remark": "", "inputs": {"KIT": "1.9.0"},
                 "factors": {"SCORE": "90.0", "CAN_PASS": "%s", "PASS_MARK": "70"%s}}]}
                """.formatted(mark, passed, passed ? "yes" : "no", moreFactors));
    }

    @Test
    void aLearnerIsRecognisedWhenARosterComesOrGoes() {
        desk.run(75);

        assertThat(desk.run(75, desk.table("roster", "Name,ID~EMMY,7~Max,8"))).contains("last run: 0");
        assertThat(desk.run(75, "--forget=roster")).contains("last run: 0");
        assertThat(desk.run(75, desk.table("roster", "Name,ID~Max,8")))
                .contains("Emmy: 75.0 passed -> no mark; not in this run");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "{\"lab\":\"versions\",\"migrated\":false,\"marks\":[null]}"})
    void aDamagedRecordHidesNoChange(String text) {
        desk.run(75);
        desk.write("out/marks.json", text);

        assertThat(desk.run(80)).contains("75.0 passed -> 80.0 passed");
    }

    @Test
    void theNotesOfAnOldTableStayNotesUntilTheyAreSwitchedOn() {
        oldFolder("1.2.0");
        String table = desk.table("adjust", "name,points,reason,Final mark,Extension~Emmy,-10,style,16,");

        assertThat(desk.run(90))
                .contains("If it had --adjust", "had --course", "80.0 passed -> 90.0 passed; before: \"style\"\n");
        assertThat(desk.run(90, table)).contains("\"Final mark\" stays a note", "-> 80.0 passed");
        assertThat(desk.run(90)).contains("stays a note", "last run: 0");
        assertThat(desk.run(90, "--forget=notes")).contains("-> 16.0 not passed");
        assertThat(desk.run(90)).contains("last run: 0");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1.2.0|name,mark,reason~Emmy,16,oral",
                "1.2.0|name,points,mark,reason~Emmy,,16,oral",
                "1.3.0|name,points,mark,reason~Emmy,1,16,oral"
            })
    void aColumnThatCannotHaveBeenANoteCounts(String release, String table) {
        oldFolder(release);

        assertThat(desk.run(90, desk.table("adjust", table))).contains("80.0 passed -> 16.0 not passed");
    }

    @Test
    void theFirstReleaseIsComparedByItsScores() {
        desk.write("out/grades.csv", "name,score,folder\nEmmy_7,90.0,Emmy_7");
        desk.write("out/reports/Emmy_7/report.json", "{\"kit\": \"1.0.0\", \"passed\": true}");

        assertThat(desk.run(85)).contains("90.0 passed -> 85.0 passed; score: 90.0 -> 85.0; rule 21\n");
    }

    @Test
    void aLearnerWhoHasLeftStopsNoTable() {
        String screen = desk.run(
                90,
                desk.table("roster", "Name,ID~Emmy,7"),
                desk.table("groups", "name,group~Gone,Owls"),
                desk.table("late", "name,days~Left,1"),
                desk.table("adjust", "Away,2,bonus~Emmy,3,bonus"));

        assertThat(screen)
                .contains("\"Gone\" is nobody", "\"Left\" is nobody", "\"Away\" is nobody", "final mark: 93.0");
    }

    private void oldFolder(String release) {
        desk.write("out/final.csv", "learner,submission,score,final,passed,remark\nEmmy,Emmy_7,90.0,80.0,true,style");
        desk.write("out/class.json", "{\"kit\": \"" + release + "\", \"seed\": 1, \"course\": \"DS\"}");
    }
}
