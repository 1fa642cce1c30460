package gossipkit.grading.gradebook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.gradebook.decision.Decider;
import gossipkit.grading.gradebook.export.MarkExport;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.PlatformDate;
import gossipkit.grading.gradebook.platform.SubmissionStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MoodleUploadTest {

    private static final String HEADER = "Identifier|Full name|Status|Grade|Maximum grade|Grade can be changed"
            + "|Last modified (grade)|Feedback comments\n";
    private static final String EMMY = "Emmy Noether_7_assignsubmission_file";
    private static final String KURT = "Kurt Godel_8_assignsubmission_file";
    private static final String PASSED = "passed: 87.5 of 100";
    private static final String ZERO = "Emmy Noether,-100,copied";
    private static final String BOX = "modified more recently";

    @TempDir
    private Path folder;

    @Test
    void onlyChangedRowsAreUploadedAndARegradeNeedsTheBox() throws IOException {
        TestCourse course = course(HEADER
                        + "Participant 7|Emmy Noether|Submitted|17.5|20|Yes|3 May|" + PASSED + "   Read my link\n"
                        + "Participant 8|Kurt Godel|Submitted|4.00|20|Yes|3 May|not passed: 20.0 of 100\n"
                        + "Participant 9|Max Born|No submission||20|Yes|3 May|Where is it?\n")
                .exported(0, "17.50", PASSED)
                .exported(1, "4.00", "not passed: 20.0 of 100")
                .handIn(EMMY, KURT);

        assertThat(uploaded(course)).containsExactly("Participant 8,Kurt Godel,Submitted,17.50,20,Yes,3 May," + PASSED);
        assertThat(course.summary())
                .contains("2 marks written", "1 is on the platform already", "(1 changed row)", BOX);
    }

    @Test
    void onlyTheUploadHasAMillionthInPlaceOfZero() throws IOException {
        TestCourse course = emmy("Submitted", "4.00", "Yes", "")
                .exported(0, "4.00", PASSED)
                .handIn(EMMY)
                .adjust(ZERO);

        assertThat(uploaded(course).getFirst()).startsWith("Participant 7,Emmy Noether,Submitted,0.000001,20,");
        assertThat(course.summary()).contains("4.00 -> 0.00");
    }

    @ParameterizedTest
    @CsvSource({"0.00", "0", "'0,00000'", "0.000001", "1E-06"})
    void anExportedZeroIsTheKitsOwnInEachSpelling(String cell) throws IOException {
        String worksheet = "Identifier|Full name|Grade|Maximum grade\nParticipant 7|Emmy Noether|" + cell + "|20";
        TestCourse same = course(worksheet).exported(0, "0.00", "").handIn(EMMY).adjust(ZERO);
        TestCourse better = course(worksheet).exported(0, "0.00", "").handIn(EMMY);

        assertThat(uploaded(same)).isEmpty();
        assertThat(same.summary()).contains("1 is on the platform already");
        assertThat(uploaded(better)).containsExactly("Participant 7,Emmy Noether,17.50,20");
    }

    @Test
    void aZeroThatMoodleHasSkippedIsUploadedAgain() throws IOException {
        TestCourse course = emmy("Submitted", "", "Yes", "not graded")
                .exported(0, "0.00", "not graded")
                .handIn(EMMY)
                .adjust(ZERO);

        assertThat(uploaded(course).getFirst()).contains(",0.000001,");
    }

    @Test
    void aScaleMayHaveAnItemCalledZero() throws IOException {
        TestCourse course = course("Identifier|Full name|Grade|Scale\nParticipant 7|Emmy Noether||0   1")
                .handIn(EMMY)
                .adjust(ZERO);

        assertThat(uploaded(course).getFirst()).startsWith("Participant 7,Emmy Noether,0,");
    }

    @Test
    void aFirstImportNeedsNoBox() throws IOException {
        assertThat(emmy("Submitted", "", "Yes", "").handIn(EMMY).summary())
                .contains("Upload grading worksheet")
                .doesNotContain(BOX, "Reveal");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "not graded: it does not compile: A.java:3: Set<Dot> is no Map<A,B> ^|#",
                "not graded: it does not compile: x<y ^   Use Set<Dot> & retry   |<p>#</p>   <p>Use Set&lt;Dot> &amp; retry</p>",
                "not passed: 0.0 of 100, and it makes a classic mistake: no bound (E)|#",
                "not passed: 0.0 of 100, but it breaks the guarantee \"all, or none\" and 2 more   Hm|<p>#</p>   <p>Hm</p>",
                "not passed: 0.0 of 100, but it has not shown the guarantee \"all agree\"|#",
                "Hello   not graded: the tests do not compile: a<b|<p>Hello</p>   <p>#</p>",
                "score 0.0 of 100: 0 of 9 mutants killed by 2 tests, 2 of them wrong|#",
                "score 10.0 of 100: 1 of 9 mutants killed by 1 test; 1 day late: -10.0   Oh|<p>#</p>   <p>Oh</p>",
                "not graded: no tests of the lab rumour in x|#"
            })
    void theKitsOldCommentGoesAndTheInstructorsParagraphsStay(String before, String after) throws IOException {
        String remark = before.replace("Hello   ", "").split(" {3}")[0];

        assertThat(uploaded(emmy("Submitted", "0.00", "Yes", before)
                                .exported(0, "0.00", remark)
                                .handIn(EMMY))
                        .get(0)
                        .replace("\"", ""))
                .endsWith(",17.50,20,Yes,-," + after.replace("#", PASSED));
    }

    @Test
    void theKitKnowsItsCommentAfterMoodle5HasRemovedWhatLooksLikeATag() throws IOException {
        String remark = "not graded: Set<Dot> is no List<Dot>";
        TestCourse course =
                emmy("Submitted", "0.00", "Yes", "not graded: Set is no List").exported(0, "0.00", remark);

        assertThat(uploaded(course.handIn(EMMY)).get(0)).endsWith(",-," + PASSED);
    }

    @Test
    void theKitsOwnFileAsTheRosterChangesNoRow() throws IOException {
        List<String> first =
                emmy("Submitted", "", "Yes", "a<b \\   c").handIn(EMMY).imported();

        assertThat(course(String.join("\n", first)).handIn(EMMY).imported()).containsExactly(first.get(0));
    }

    @Test
    void noBackslashReachesMoodle() throws IOException {
        TestCourse course =
                emmy("\\", "", "Yes", "").remark("print(\"\\\"a, b\") \\").handIn(EMMY);

        assertThat(course.imported()).noneMatch(line -> line.contains("\\"));
        assertThat(uploaded(course).get(0)).endsWith("\"print(\"\"&#92;\"\"a, b\"\") &#92;\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Submitted for grading - 1 day 20 mins late -  - |2",
                "Submitted for grading - 3 days late - Graded -  - |3",
                "Submitted for grading - 45 secs late -  - |1",
                "Submitted for grading - 1 year 2 days late|367",
                "Zur Bewertung abgegeben - 4 Tage 1 Stunde zu spät -  - |5",
                "Zur Bewertung abgegeben - 6 Tage zu spa\u0308t|6",
                "Remis pour évaluation - En retard de 2 jours - Noté|2",
                "Enviado para calificar - 1 día 2 horas después -  - |2",
                "Submitted for grading - Extension granted until: Friday, 8 May 2026, 9:00 AM -  - |0",
                "Draft (not submitted) - Assignment is overdue by: 6 days -  - |0",
                "Reopened - 6 days late - Graded -  - |0"
            })
    void eachDayThatHasBegunIsLate(String status, int days) {
        assertThat(LatePolicy.DEFAULT.daysOf(SubmissionStatus.of(status).delay().orElse(Duration.ZERO)))
                .isEqualTo(days);
    }

    @Test
    void lateDaysCostPointsOnlyOnRequestAndTheInstructorsLineWins() throws IOException {
        String late = "Submitted for grading - 1 day 2 hours late -  - ";
        TestCourse asked = emmy(late, "", "Yes", "").handIn(EMMY);
        TestCourse excused = emmy(late, "", "Yes", "").handIn(EMMY).late("Emmy Noether,0");
        List.of(asked, excused).forEach(TestCourse::lateFromRoster);

        assertThat(emmy(late, "", "Yes", "").handIn(EMMY).summary())
                .contains("check Emmy Noether: 1 day 2 hours late, which costs nothing without --late-from-roster");
        assertThat(uploaded(asked).get(0)).contains(",13.50,", "2 days late: -20.0");
        assertThat(uploaded(excused).get(0)).contains(",17.50,");
        assertThatThrownBy(() ->
                        course(TestCourse.PLAIN).handIn("307").lateFromRoster().book())
                .isInstanceOf(UsageError.class);
    }

    @ParameterizedTest
    @CsvSource({"Entwurf (nicht abgegeben) -  - ,draft", "No submission -  - ,another assignment's"})
    void aDoubtfulStatusIsListed(String status, String notice) throws IOException {
        TestCourse course = emmy(status, "", "Yes", "").handIn(EMMY);

        assertThat(course.summary()).containsPattern("check Emmy Noether: .*" + notice);
        assertThat(course.graded().resolve(MarkExport.MARKS)).content().contains(notice);
    }

    @Test
    void aLockedRowIsNotWrittenEvenWithOverwrite() throws IOException {
        TestCourse course = emmy("Submitted", "", "No", "").overwriting().handIn(EMMY);

        assertThat(uploaded(course)).isEmpty();
        assertThat(course.summary())
                .contains("0 marks written", "1 mark is not written, because the roster allows no change")
                .doesNotContain("--overwrite");
    }

    @Test
    void neitherAReopenedAttemptNorOnlineTextIsNothing() throws IOException {
        assertThat(course(HEADER
                                + "Participant 7|Emmy Noether|Submitted||20\n"
                                + "Participant 8|Kurt Godel|Reopened - 2 days late||20\n"
                                + "Participant 9|Max Born|Submitted||20\n")
                        .handIn(EMMY, "Max Born_9_assignsubmission_onlinetext")
                        .summary())
                .contains("Kurt Godel: the attempt was reopened", "Max Born: handed in only online text")
                .doesNotContain(Decider.NOTHING);
    }

    @ParameterizedTest
    @CsvSource({"Emmy Noether_31_assignsubmission_file", "Participant_31_assignsubmission_file"})
    void anotherAssignmentsWorksheetIsRefused(String download) {
        assertThatThrownBy(
                        () -> emmy("Submitted", "", "Yes", "").handIn(download).requireSameAssignment())
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("worksheet of another assignment");
    }

    @ParameterizedTest
    @CsvSource({"retry   fine,fine", "Pass   Fail,Pass", "-   +,+", "-redo   +done,+done"})
    void aScaleGetsTheVerdictAndARegradeKnowsItsOwn(String scale, String passed) throws IOException {
        String failed = scale.replace(passed, "").strip();
        TestCourse course = course("Identifier|Full name|Grade|Scale|Feedback comments\n"
                        + "Participant 7|Emmy Noether|" + failed + "|" + scale + "|not passed: 95.0 of 100\n"
                        + "Participant 8|Kurt Godel||" + scale + "|\n")
                .exported(0, failed, "not passed: 95.0 of 100")
                .handIn(EMMY, KURT)
                .late("Kurt Godel,2");

        assertThat(uploaded(course)).map(line -> line.split(",")[2]).containsExactly(passed, failed);
    }

    @Test
    void theItemsOfAScaleLoseTheirSpaces() throws IOException {
        assertThat(uploaded(course("Identifier,Full name,Grade,Scale\nParticipant 7,Emmy Noether,,\"no\n yes\"")
                                .handIn(EMMY))
                        .get(0))
                .contains("Noether,yes,");
    }

    @Test
    void theWorkflowIsFoundInAnyLanguage() throws IOException {
        assertThat(course(
                                "ID|Name|Bewertung|Bestwertung|Ablauf|Bewertung kann geändert werden\nTeilnehmer/in7|Emmy Noether||9")
                        .handIn(EMMY)
                        .summary())
                .contains("Released");
        assertThat(emmy("Submitted", "", "Yes", "").handIn(EMMY).summary()).doesNotContain("Released");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Tuesday, 2 March 2027, 12:05 AM|00:05",
                "Tuesday, March 2, 2027, 12:05 PM|12:05",
                "Dienstag, 2. März 2027, 21:05|21:05",
                "mardi 2 mars 2027, 09:05|09:05",
                "martes, 2 de marzo de 2027, 9:05 p. m.|21:05"
            })
    void timesAreReadInEachLanguage(String cell, LocalTime time) {
        assertThat(PlatformDate.in(cell)).contains(LocalDate.of(2027, 3, 2).atTime(time));
    }

    @Test
    void aLongerScaleIsRefused() {
        assertThatThrownBy(() -> course("Identifier|Full name|Grade|Scale\nParticipant 7|Emmy||C   B   A")
                        .handIn(EMMY))
                .hasMessageContainingAll("line 2", "no scale of two items");
    }

    @Test
    void eachMemberOfATeamGetsItsReportWhateverItIsCalled() throws IOException {
        TestCourse course = course("Identifier|Group|Grade|Maximum grade\n"
                        + "Participant 7|R&D <3||20\nParticipant 8|R&D <3||20\nParticipant 9|Default group||20\n")
                .handIn("Ramp;D lt;3_2_assignsubmission_file");
        Path out = course.graded();
        OutputFolder.writeFile(out.resolve("reports").resolve(course.folder()).resolve("report.html"), "ours");

        try (ZipFile zip =
                new ZipFile(course.graded().resolve("moodle/feedback.zip").toFile())) {
            assertThat(zip.stream().map(ZipEntry::getName))
                    .containsExactly("Participant_2_assignsubmission_file/report.html");
        }
        assertThat(course.summary())
                .contains("2 marks written", "(1 report)", "Default group", "Reveal student identities");
        course(TestCourse.PLAIN).handIn("307").book().export().write(new RecordedFolder(out, new Backups()));
        assertThat(out.resolve("moodle"))
                .as("after a batch with another roster")
                .isEmptyDirectory();
    }

    @Test
    void namesThatUnzipHasGarbledStillFit() throws IOException {
        assertThat(course("Identifier|Group|Grade|Maximum grade\nParticipant 7|Füchse||20\nParticipant 8|Eulen||20")
                        .handIn("F++chse_2_assignsubmission_file")
                        .authors())
                .containsExactly(0);
        Learner learner = new Learner("明 李", true, "7", List.of(), 0);
        assertThat(learner.answersTo("\ufffd+\ufffd \ufffd\ufffd")).isTrue();
        assertThat(learner.answersTo("Jo\ufffd")).isFalse();
    }

    private TestCourse emmy(String status, String grade, String changeable, String comment) throws IOException {
        return course(
                HEADER + String.join("|", "Participant 7|Emmy Noether", status, grade, "20", changeable, "-", comment));
    }

    private TestCourse course(String worksheet) throws IOException {
        return new TestCourse(folder, worksheet).remark(PASSED);
    }

    private static List<String> uploaded(TestCourse course) throws IOException {
        return Files.readAllLines(course.graded().resolve("moodle/marks.csv")).stream()
                .skip(1)
                .toList();
    }
}
