package gossipkit.grading.gradebook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import gossipkit.grading.gradebook.export.MarkRow;
import gossipkit.grading.gradebook.export.MarkRow.Result;
import gossipkit.grading.gradebook.export.MarkSheet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarkSheetTest {

    @TempDir
    private Path folder;

    @Test
    void eachLearnerHasARowOnTheUploadsScaleAndSoHasASubmissionThatFitsNobody() throws IOException {
        MarkSheet sheet = sheetOf(new TestCourse(folder, TestCourse.MOODLE)
                .handIn("Wei Li_12_assignsubmission_file/A.java", "homework")
                .adjust("name,mark,reason\nzoe@uni.example,0,absent"));

        assertThat(sheet.rows())
                .extracting(MarkRow::name, MarkRow::result, MarkSheetTest::markOf)
                .containsExactly(
                        tuple("homework", Result.UNMATCHED, ""),
                        tuple("Wei Li (12)", Result.PASSED, "17.50"),
                        tuple("Wei Li (13)", Result.NO_MARK, ""),
                        tuple("Zo\u00eb van Dijk", Result.NOT_PASSED, "0.00"));
        assertThat(sheet.rows().getLast().ids()).contains("11", "zoe@uni.example");
        assertThat(sheet.scale().outOf()).isEqualTo("out of 20");
        assertThat(sheet.total())
                .isEqualTo("3 learners: 1 passed, 1 not passed, 1 without a mark; 1 submission fits nobody");
    }

    @Test
    void aMarkThatTheRosterRefusesIsShownAsNotWritten() throws IOException {
        MarkSheet sheet = sheetOf(new TestCourse(folder, TestCourse.CANVAS).handIn("ada", "grace"));

        assertThat(sheet.rows())
                .extracting(
                        MarkSheetTest::markOf, row -> row.mark().orElseThrow().written())
                .containsExactly(tuple("43.75", true), tuple("43.75", false));
    }

    @Test
    void aScaleOfTwoWordsShowsTheWord() throws IOException {
        String worksheet = "Identifier|Full name|Grade|Scale\nParticipant 7|Emmy||\"failed\nmet\"\n";

        MarkSheet sheet = sheetOf(new TestCourse(folder, worksheet).handIn("emmy"));

        assertThat(sheet.rows()).map(MarkSheetTest::markOf).containsExactly("met");
        assertThat(sheet.scale().isPassFail()).isTrue();
    }

    @Test
    void anAnonymousSheetTellsNeitherNamesNorTheirOrder() throws IOException {
        assertThat(anonymous("Ada,10,oral\nKurt,90,ask Ada"))
                .isEqualTo(anonymous("Ada,90,oral\nKurt,10,oral"))
                .asString()
                .doesNotContainIgnoringCase("ada", "kurt", "emmy", "uni.example");
    }

    private MarkSheet anonymous(String marks) throws IOException {
        return sheetOf(new TestCourse(folder, "Name,Email\nAda,a@uni.example\nKurt,k@uni.example\nEmmy,\nMax,\n")
                        .handIn("emmy")
                        .adjust("name,mark,reason\n" + marks))
                .anonymous(Map.of("emmy", "submission-01"));
    }

    private static MarkSheet sheetOf(TestCourse course) {
        course.graded();
        return course.book().export().sheet();
    }

    private static String markOf(MarkRow row) {
        return row.mark().map(MarkRow.Given::text).orElse("");
    }
}
