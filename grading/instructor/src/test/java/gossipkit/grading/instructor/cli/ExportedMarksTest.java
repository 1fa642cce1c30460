package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.Score;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExportedMarksTest {

    private MarksDesk desk;

    @BeforeEach
    void open(@TempDir Path folder) {
        desk = new MarksDesk(folder);
    }

    @Test
    void theKitReplacesItsOwnMarkAndSaysSoEvenIfAnExportWasNeverUploaded() {
        desk.run(50, canvas(""));
        desk.run(60, canvas("5.00"));

        assertThat(desk.run(70, canvas("5"))).contains("the upload changes Emmy: 5 -> 7.00");
    }

    @Test
    void aMarkThatWasRoundedByHandIsKept() {
        desk.run(57, canvas(""));

        assertThat(desk.run(40, canvas("6"))).contains("not written for Emmy");
        assertThat(desk.run(40, canvas("6"), "--overwrite")).contains("changes Emmy: 6 -> 4.00");
    }

    @Test
    void aMarkByHandStaysTheInstructorsAfterTheKitHasAgreed() {
        desk.run(60, canvas("6.00"));

        assertThat(desk.run(40, canvas("6.00"))).contains("not written for Emmy");
    }

    @Test
    void anExemptionIsNeverReplaced() {
        assertThat(desk.run(60, canvas("EX"), "--overwrite")).contains("never replaces");
        assertThat(desk.out("canvas/marks.csv")).content().doesNotContain("Emmy");
    }

    @Test
    void aMarkThatWasSetBackByHandIsKeptAndGetsNoReport() {
        desk.run(60, moodle("", ""));
        desk.run(40, moodle("6.00", "scored 60"));
        assertThat(desk.out("moodle/feedback.zip")).exists();

        assertThat(desk.run(40, moodle("6.00", "scored 40"))).contains("not written for Emmy", "No report for Emmy_7");
        assertThat(desk.out("moodle/feedback.zip")).doesNotExist();
        assertThat(desk.account()).singleElement().asString().contains("your mark is in the gradebook");
    }

    @Test
    void aMarkOfAnotherKindIsKept() {
        desk.run(60, moodle("", ""));

        assertThat(desk.run(MarkingScheme.Work.TESTS, Score.of(Points.ZERO, "none"), moodle("6.00", "scored 60")))
                .contains("already has 6.00, the mark for versions");
    }

    @Test
    void anOlderFolderGivesTheRecordAndItsCorrectionsAreNotLost() {
        String remark = "final mark: 50.0 of 100, not passed; scored 60; absent: -10.0";
        desk.write(
                "out/final.csv",
                "learner,submission,score,final,passed,remark\nEmmy,Emmy_7,60.0,50.0,false,\"" + remark + "\"");
        desk.writeRecord("gradebook.csv", "Identifier,Full name,Grade,Maximum grade\nParticipant 7,Emmy,5.00,10.00");

        assertThat(desk.run(90)).contains("If it had --adjust", remark);
        assertThat(desk.run(90, moodle("5.00", remark))).contains("not written for Emmy", "absent: -10.0");
        assertThat(desk.run(90, moodle("5.00", remark), desk.table("adjust", "Emmy,-10,absent")))
                .contains("5.00 -> 8.00");
        assertThat(desk.out("moodle/marks.csv")).content().doesNotContain("scored 60");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "{\"exports\": [{}]}", "{\"exports\": [null]}", "{\"exp"})
    void aDamagedRecordStopsTheRun(String text) {
        desk.writeRecord("exports.json", text);

        assertThatThrownBy(() -> desk.run(60, canvas("")))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("exports.json is damaged");
    }

    @Test
    void aRosterFromBeforeTheLastExportGetsAWarning() {
        String warning = "lacks 1 mark of the last export";

        assertThat(desk.run(50, canvas(""))).doesNotContain(warning);
        assertThat(desk.run(50, canvas(""))).contains(warning);
        assertThat(desk.run(60, canvas("5.00"))).doesNotContain(warning);
        assertThat(desk.run(60, canvas("5.00"))).contains(warning);
        assertThat(desk.run(60, canvas("9.00"))).doesNotContain(warning);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Versions [Total Pts: 10 Letter] |1,Versions quiz [Total Pts: 2 Score] |2",
                "Lab versions [Total Pts: 10 Percentage] |1,Lab versions 2 [Total Pts: 2 Score] |2",
                "Versions Scheme Symbol,Versions quiz Points Grade <Numeric MaxPoints:2>,End-of-Line Indicator"
            })
    void aLongerNameNeverStandsInForAColumnWithoutPoints(String columns) {
        String roster = desk.table("roster", "Name,Username," + columns + "~Emmy,emmy");

        assertThatThrownBy(() -> desk.run(50, roster)).hasMessageContaining("fits best");
    }

    private String canvas(String cell) {
        return desk.table("roster", "Student,ID,Section,Versions (3)~Points Possible,,,10~Emmy,7,A," + cell);
    }

    private String moodle(String cell, String comment) {
        return desk.table(
                "roster",
                "Identifier|Full name|Grade|Maximum grade|Feedback comments~Participant 7|Emmy|" + cell + "|10.00|"
                        + comment);
    }
}
