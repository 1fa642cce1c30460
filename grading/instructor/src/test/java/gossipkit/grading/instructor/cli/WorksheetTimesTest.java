package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.gradebook.table.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hand-in times and due dates from Moodle's worksheet. Each source says what it scores. */
class WorksheetTimesTest {

    private static final Lab LAB = CourseLabs.of("versions", "deadline: 2027-03-01 23:59, late: {perDay: 10}");
    private static final String ON_TIME = row("Submitted;", "1 March 2027, 11:59 PM");
    private static final String LATE = row("Submitted - 5 mins 9 secs late;", "2 March 2027, 12:04 AM");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Date limite;Date butoir          | Remis;mardi 2 mars 2027, 23:59;9 mars 2027, 23:59 | 70.0 | 1 day late
            Date de remise;Date limite       | Remis;mardi 2 mars 2027, 23:59;9 mars 2027, 23:59 | 70.0 | 1 day late
            À remettre jusqu’au;Date limite  | Remis;mardi 2 mars 2027, 23:59;9 mars 2027, 23:59 | 70.0 | 1 day late
            Abgabetermin | Zur Bewertung abgegeben;Dienstag, 2. März 2027, 23:59  | 70.0 | 1 day late
            Hand in by   | Submitted - 10 hours late;2 March 2027, 11:59 PM       | ''   | "Hand in by" may hold
            Hand in by   | Submitted - 1 day 10 hours late;2027-03-01 23:59       | 60.0 | 2 days late
            Opens        | Submitted;1 February 2027, 9:00 AM                     | 60.0 | 2 days late
            Due date     | Submitted;05/03/27                                     | ''   | "Due date" may hold
            Due date     | Submitted - Extension granted until: 05/03/27;         | ''   | "Status" may hold
            """)
    void aDueDateIsReadOrPreventsAMark(String headers, String cells, String mark, String screen) {
        upload("Ann", 80);

        assertThat(mark(headers, row(cells, "3 March 2027, 10:00 AM"))).contains(screen);
        assertThat(marks()).containsExactly(mark);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--late-cost=10", "--late-from-roster"})
    void anOldDownloadKeepsItsTimeAndIsListedUntilItIsReplaced(String option) {
        upload("Ann", 60);
        mark("Group", ON_TIME, option);
        for (int run = 0; run < 2; run++) {
            assertThat(mark("Group", LATE)).contains("check Ann: the hand-in time has changed");
            assertThat(marks()).containsExactly("60.0");
        }
        upload("Ann", 90);

        assertThat(mark("Group", LATE)).doesNotContain("has changed").contains("a late hand-in replaces that of");
        assertThat(marks()).containsExactly("80.0");
    }

    @Test
    void anOldWorksheetIsListedAndDoesNotDateNewCodeForGood() {
        upload("Ann", 60);
        mark("Group", ON_TIME);
        upload("Ann", 90);

        assertThat(mark("Group", ON_TIME)).contains("check Ann: the code has changed");
        assertThat(mark("Group", LATE)).doesNotContain("has changed");
        assertThat(marks()).containsExactly("80.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--late-cost=10", "--late-from-roster"})
    void oneMembersExtensionInMoodleCountsForTheTeam(String option) {
        upload("Owls", 80);
        String time = "2 March 2027, 9:00 AM";
        String extended = row("Submitted - Extension granted until: 5 March 2027, 9:00 AM;Owls", time);
        mark("Group", extended + row("Submitted - 9 hours late;Owls", time).replace("7;Ann", "8;Bob"), option);

        assertThat(marks()).containsExactly("80.0", "80.0");
    }

    @Test
    void anExtensionThatEndsBeforeMoodlesDueDateAddsNoLateDay() throws IOException {
        upload("Ann", 80);
        Path table = Files.writeString(folder.resolve("adjust.csv"), "name,until\nAnn,2027-03-02\n");
        mark("Group", row("Submitted;", "5 March 2027, 9:00 AM"), "--late-from-roster", "--adjust=" + table);

        assertThat(marks()).containsExactly("80.0");
    }

    @Test
    void aDamagedRecordIsRefused() {
        upload("Ann", 80);
        OutputFolder.writeFile(folder.resolve("out/hand-ins.csv"), "learner,graded,time,hash\n7,versions code,3/1,a\n");

        assertThatThrownBy(() -> mark("Group", LATE)).hasMessageContaining("hand-ins.csv is damaged");
    }

    @Test
    void theWorksheetsTimeCountsOnceTheRecordedLinesAreDeleted() throws IOException {
        upload("Ann", 80);
        mark("Group", ON_TIME);
        Path record = folder.resolve("out/hand-ins.csv");
        Files.write(record, Files.readAllLines(record).subList(0, 1));
        mark("Group", LATE);

        assertThat(marks()).containsExactly("70.0");
    }

    @Test
    void moodlesStatusAloneGivesNoMarkAfterAnExtension() throws IOException {
        upload("Ann", 80);
        Path table = Files.writeString(folder.resolve("adjust.csv"), "name,until\nAnn,2027-03-09\n");

        assertThat(mark("Group", row("Submitted - 2 days late;", "-"), "--adjust=" + table))
                .contains("its late days are unknown");
        assertThat(marks()).containsExactly("");
    }

    @Test
    void reopeningAnAttemptDoesNotMakeItLate() {
        upload("Ann", 80);

        mark("Group", row("Reopened;", "5 March 2027, 9:00 AM"));

        assertThat(marks()).containsExactly("80.0");
    }

    @Test
    void aTimeIsNotRecordedIfItMayBelongToEitherOfTwoSubmissions() {
        upload("Ann", 80);
        upload("Owls", 60);

        mark("Group", row("Submitted;Owls", "1 March 2027, 9:00 AM"));

        assertThat(marks()).containsOnly("");
        assertThat(folder.resolve("out/hand-ins.csv")).doesNotExist();
    }

    private static String row(String statusAndMore, String time) {
        return "Participant 7;Ann;" + statusAndMore + ";;100;" + time + "\n";
    }

    private void upload(String author, int score) {
        OutputFolder.writeFile(
                folder.resolve("in/" + author + "_7_assignsubmission_file/VersionedRegister.java"),
                DownloadsTest.source("VersionedRegister", "int score = " + score + ";"));
    }

    private String mark(String moreHeaders, String rows, String... options) {
        Path sheet = folder.resolve("sheet.csv");
        OutputFolder.writeFile(
                sheet,
                "Identifier;Full name;Status;" + moreHeaders + ";Grade;Maximum grade;Last modified (submission)\n"
                        + rows);
        String[] all = Stream.concat(Stream.of("--roster=" + sheet), Stream.of(options))
                .toArray(String[]::new);
        return DownloadsTest.mark(LAB, folder.resolve("in"), all);
    }

    private Stream<String> marks() {
        return Table.cellsOf(folder.resolve("out/final.csv"), "learner", "final").stream()
                .map(row -> row.get(1));
    }
}
