package gossipkit.grading.gradebook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.UsageError;
import gossipkit.grading.batch.Submissions;
import gossipkit.grading.report.OutputFolder;
import gossipkit.grading.report.Points;
import gossipkit.grading.subject.Submission;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GradebookTest {

    private static final String MOODLE = """
    \ufeffIdentifier,"Full name","Email address",Grade,"Maximum grade","Feedback comments"
    "Participant 11","Zo\u00eb van Dijk",zoe@uni.example,,20.00,
    "Participant 12","Wei Li",wei1@uni.example,,20.00,
    "Participant 13","Wei Li",wei2@uni.example,,20.00,
    """;
    private static final String CANVAS = """
    Student,ID,SIS Login ID,Section,Essay (7),Lab 2: SWIM (8),Final Score
    ,,,,Manual Posting,,
        Points Possible,,,,10.00,50.00,(read only)
    "Byron, Ada",21,ada,A,9.00,,90
    "Hopper, Grace",22,grace,A,8.00,EX,80
    """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"Zoe van Dijk_11", "11.zip", "ZOE@uni.example", "zoe.tar.gz", "van Dijk, Zoe\u0308"})
    void aLearnerIsFoundByIdMailOrName(String name) throws IOException {
        assertThat(Roster.of(sheet(MOODLE)).find(name)).extracting(Learner::id).containsExactly("11");
    }

    @Test
    void aNumberCountsWithoutTheNameOnlyIfThePlatformHasWrittenIt() throws IOException {
        Gradebook book = marked(MOODLE, "Team A-Z_11_assignsubmission_file", "bob_12.zip", "bob_13");

        assertThat(book.authorOf("Team A-Z_11")).map(Learner::id).contains("11");
        assertThat(book.summary(folder)).contains("bob_12.zip: fits nobody", "bob_13: fits nobody");
    }

    @Test
    void moodleGetsItsWorksheetBackOnItsOwnScale() throws IOException {
        assertThat(imported(marked(MOODLE, "Wei Li_13")))
                .endsWith(
                        "Participant 12,Wei Li,wei1@uni.example,,20.00,",
                        "Participant 13,Wei Li,wei2@uni.example,17.50,20.00,\"a &lt;remark>\"");
    }

    @Test
    void canvasGetsOneAssignmentAndWhoIsExcusedStaysSo() throws IOException {
        assertThat(imported(marked(CANVAS, "byronada_21")))
                .containsExactly(
                        "Student,ID,SIS Login ID,Section,Lab 2: SWIM (8)",
                        ",,,,",
                        "Points Possible,,,,50.00",
                        "\"Byron, Ada\",21,ada,A,43.75",
                        "\"Hopper, Grace\",22,grace,A,EX");
        assertThat(folder.resolve(Gradebook.MARKS)).content().contains("\"Hopper, Grace\",,,,,handed in nothing");
    }

    @Test
    void anyOtherTableGetsAColumnMore() throws IOException {
        assertThat(imported(marked("First name;Last name\nAda;Byron\n", "byronada_21")))
                .containsExactly("First name,Last name,swim", "Ada,Byron,87.5");
    }

    @Test
    void whatIsUnclearGetsNoMark() throws IOException {
        Gradebook book = marked(MOODLE, "wei li.zip", "Zoe van Dijk_99", "zoe.zip", "11.java");

        assertThat(imported(book)).noneMatch(line -> line.contains("17.50"));
        assertThat(book.summary(folder))
                .contains(
                        "wei li.zip: fits 2 learners",
                        "Dijk_99: fits nobody",
                        "has several submissions, keep one: zoe.zip, 11.java");
    }

    @Test
    void anAdjustmentGivesAMarkToWhoHandedInNothing() throws IOException {
        Gradebook book = marked(CANVAS, "ada");
        book.adjust(sheet("grace,0,no excuse"));

        assertThat(imported(book)).endsWith("\"Hopper, Grace\",22,grace,A,0.00");
        assertThat(book.problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ada,1.5", "name,days\r\n\r\nada , 1.5\r\n,\r\n", "Days;Name\n1,5;Byron, Ada", "ada\t1.50"})
    void lateDaysAreReadAsSpreadsheetsSaveThem(String late) throws IOException {
        Gradebook book = marked(CANVAS, "byronada_21");
        book.subtract(sheet(late), BigDecimal.TEN);

        assertThat(book.adjustmentsOf("byronada_21")).singleElement().hasToString("1.5 days late: -15.0");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bob,1|is nobody",
                "Wei Li,1|fits 2 learners",
                "12,two|is not a number",
                "12,-1|is negative",
                "12,1,5|one cell too many",
                "11,2|earlier line"
            })
    void aWrongLineIsNamed(String line, String error) throws IOException {
        Gradebook book = marked(MOODLE);

        assertThatThrownBy(() -> book.subtract(sheet("zoe,1\n" + line + "\n"), BigDecimal.TEN))
                .isInstanceOf(UsageError.class)
                .hasMessageContainingAll("sheet.csv, line 2", error);
    }

    @Test
    void anAssignmentThatCanvasDoesNotHaveIsAnError() {
        assertThatThrownBy(() -> new ImportFile(sheet(CANVAS), "rumour"))
                .hasMessageContainingAll("--column", "Essay (7)");
    }

    private Gradebook marked(String roster, String... submissions) throws IOException {
        Sheet sheet = sheet(roster);
        List<Submission> all = new ArrayList<>();
        for (String name : submissions) {
            all.add(Submissions.single(Files.createFile(folder.resolve(name)).toString()));
        }
        Gradebook book = new Gradebook(Roster.of(sheet), Optional.of(new ImportFile(sheet, "swim")), all, 70);
        all.forEach(one -> book.enter(one.name(), new Mark(Points.of(90), new Points(875), true, "a <remark>")));
        return book;
    }

    private List<String> imported(Gradebook book) throws IOException {
        book.write(new OutputFolder(folder));
        return Files.readAllLines(folder.resolve(Gradebook.IMPORT));
    }

    private Sheet sheet(String text) throws IOException {
        return Sheet.read(Files.writeString(folder.resolve("sheet.csv"), text));
    }

    @Test
    void theNameOfAnUploadCannotMakeItAClassmates() {
        assertThat(DownloadName.of("evil_21_900_Grace_22_assignsubmission_file_A.java"))
                .map(DownloadName::id)
                .contains("21");
        assertThat(DownloadName.of("Evil_21_assignsubmission_file_grace_22_900_A.java"))
                .map(DownloadName::id)
                .contains("21");
        assertThat(DownloadName.of("lab_2_1_alice.zip")).isEmpty();
    }
}
