package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.instructor.batch.BatchOrder;
import gossipkit.grading.instructor.batch.DownloadUnpacker;
import gossipkit.grading.instructor.clones.Clone;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.Score;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** From a platform's zip to the marks. Nothing is graded: the sources say what they score. */
class DownloadsTest {

    private static final Lab LAB = CourseLabs.of("versions", "deadline: 2027-03-01 23:59, late: {perDay: 10}");
    private static final String FILE = "VersionedRegister.java";
    private static final List<String> PEOPLE = List.of(
            "Zoë,Brontë,zb",
            "Jürgen,Müller,jmue",
            "Wei,Li,wli",
            "Wei,Li,wli2",
            "Ann,Berg,ann",
            "Ann,Lee,ann-lee",
            "Jo,de Wit,de_wit",
            "Sam,Wit,wit",
            "Ana Maria,Silva,a.silva",
            "Maria,Silva,7004411",
            "Dag,Mueller,ds",
            "Pat,O'Neil,pon");

    @TempDir
    private Path folder;

    private final Map<String, String> files = new TreeMap<>();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Blackboard|Lab_4_LOGIN_attempt_2027-02-28-09-00-00_FILE|Lab_4_LOGIN_attempt_2027-03-01-23-59-30_FILE|Lab_4_zb_attempt_2027-03-01-23-59-30.txt",
                "Brightspace|ID-88 - GIVEN FAMILY - Mar 1, 2027 1205 AM/FILE|ID-88 - GIVEN FAMILY - Mar 1, 2027 1158 PM/FILE|index.html",
                "Brightspace|ID-88 - GIVEN FAMILY - 28 February 2027 905 PM - FILE|ID-88 - GIVEN FAMILY - 1 March 2027 905 AM - FILE|index.html",
                "Brightspace|ID-88 - LOGIN GIVEN FAMILY - Mar 1, 2027 905 AM/FILE|ID-88 - LOGIN GIVEN FAMILY - Mar 1, 2027 905 PM/FILE|index.html",
                "Brightspace|ID-88 - FAMILY, GIVEN (LOGIN) - Mar 1, 2027 905 AM/FILE|ID-88 - FAMILY, GIVEN (LOGIN) - Mar 1, 2027 905 PM/FILE|index.html",
                "Brightspace|ID-88 - LOGIN - GIVEN FAMILY - Mar 1, 2027 905 AM/FILE|ID-88 - LOGIN - GIVEN FAMILY - Mar 1, 2027 905 PM/FILE|index.html",
                "ILIAS|Lab/Abgaben/FAMILY_GIVEN_LOGIN_9ID/FILE|Lab/Abgaben/FAMILY_GIVEN_LOGIN_9ID/STEM (2).java|Lab/Lab.xlsx",
                "Moodle|GIVEN FAMILY_ID_assignsubmission_file/FILE|GIVEN FAMILY_ID_assignsubmission_file/STEM (1).java|.DS_Store",
                "Canvas|FAMILYGIVEN_ID_1ID_FILE|FAMILYGIVEN_ID_2ID_STEM-1.java|liwei_50102_link.html",
                "each file|FAMILY, GIVEN (LOGIN@uni.example)/old/FILE|FAMILY, GIVEN (LOGIN@uni.example)/FILE|.DS_Store",
                "each file|ds-versions-LOGIN/old/FILE|ds-versions-LOGIN/FILE|.DS_Store"
            })
    void twelveLearnersGetTheMarksOfTheirLastAttempts(String platform, String first, String last, String extra)
            throws Exception {
        StringBuilder roster = new StringBuilder("First name,Last name,Username,Email,ID\n");
        files.put(extra, "");
        for (int row = 0; row < PEOPLE.size(); row++) {
            // Of Brightspace's numbers, an instructor has to enter those of namesakes.
            boolean hasId = !platform.equals("Brightspace") || PEOPLE.get(row).startsWith("Wei");
            roster.append(PEOPLE.get(row))
                    .append(fill(",LOGIN@uni.example," + (hasId ? "ID" : ""), row, ""))
                    .append('\n');
            files.put(fill(first, row, "VersionedRegister"), source("VersionedRegister", "int score = 1;"));
            files.put(fill(last, row, "VersionedRegister"), source("VersionedRegister", "Part part;"));
            files.put(
                    fill(platform.equals("ILIAS") ? last.replace(" (2)", "") : last, row, "Part"),
                    source("Part", "int score = " + (50 + row) + ";"));
        }

        assertThat(mark(roster.toString().getBytes(StandardCharsets.UTF_8)))
                .contains(platform, "12 marks written")
                .doesNotContain("nobody");
        assertThat(Table.cellsOf(folder.resolve("out/final.csv"), "learner", "final"))
                .extracting(row -> row.get(1))
                .containsExactlyElementsOf(
                        IntStream.range(50, 62).mapToObj(score -> score + ".0").toList());
    }

    @Test
    void blackboardGetsOneColumnBackWithLateDaysFromItsNames() throws Exception {
        handIn(
                "V_ann_attempt_2027-03-02-00-00-01_",
                "V_bo_attempt_2027-03-01-10-00-00_",
                "V_not_cy_attempt_2027-03-01-10-00-00_");
        files.put("V_cy_attempt_2027-03-01-10-00-00.txt", "");
        String export = """
            \ufeffUsername\tAvailability\tVersions total [Total Pts: up to 30 Score] |7\tLab: versions [Total Pts: 1,000 Score] |8
            ann\tYes\t3.00\tNeeds Grading
            bo\tYes\t3.00\tNeeds Grading(12.00)
            cy\tYes\t\t
            """;

        assertThat(mark(export.getBytes(StandardCharsets.UTF_16LE)))
                .contains(
                        "bo: the roster already has 12.00",
                        "cy: handed in only online text",
                        "V_not_cy: fits no username");
        assertThat(Files.readAllLines(folder.resolve("out/gradebook.csv")))
                .containsExactly(
                        "\ufeff\"Username\",\"Lab: versions [Total Pts: 1,000 Score] |8\"",
                        "\"ann\",\"700.00\"",
                        "\"bo\",\"Needs Grading(12.00)\"",
                        "\"cy\",\"\"");
    }

    @ParameterizedTest
    @CsvSource({
        "Versions,Versions Points Grade <Numeric MaxPoints:20 Weight:5>,14.00",
        "Essay,versions Points Grade,70.0"
    })
    void brightspaceGetsIdsMarksAndLineEndsAndNoNamesakeIsGuessed(String item, String header, String cell)
            throws Exception {
        handIn("61-8 - Ann Berg - Mar 2, 2027 1201 AM/", "62-8 - Wei Li - Mar 1, 2027 900 AM/");
        files.put("61-8 - Ann Berg - Mar 1, 2027 900 AM/" + FILE, source("VersionedRegister", "int score = 1;"));
        String export = """
            OrgDefinedId,Username,Last Name,First Name,%s Points Grade <Numeric MaxPoints:20 Weight:5>,End-of-Line Indicator
            #0071,#ann,Berg,Ann,,#
            #0072,#wli,Li,Wei,,#
            #0073,#wli2,Li,Wei,,#
            """.formatted(item);

        assertThat(mark(export.getBytes(StandardCharsets.UTF_8)))
                .contains("Wei Li_62: fits 2 learners", "check Ann Berg: only the last of 2 attempts is graded");
        assertThat(Files.readAllLines(folder.resolve("out/gradebook.csv")))
                .containsExactly(
                        "OrgDefinedId,Username," + header + ",End-of-Line Indicator",
                        "#0071,#ann," + cell + ",#",
                        "#0072,#wli,,#",
                        "#0073,#wli2,,#");
    }

    @ParameterizedTest
    @CsvSource({"bergann_LATE_121_900_,liwei_122_901_", "Berg_Ann_ann_121/Late Submission - ,Li_Wei_wli_122/"})
    void anUploadThatThePlatformCallsLateGetsNoMarkUntilItsDaysAreEntered(String late, String onTime) throws Exception {
        handIn(late, onTime);

        assertThat(mark("Name\nAnn Berg\nWei Li\n".getBytes(StandardCharsets.UTF_8)))
                .contains("1 notice", "no mark for Ann Berg: the platform flags the work as late", "1 mark written");

        Path days = Files.writeString(folder.resolve("late.csv"), "name,days\nAnn Berg,2\n");
        assertThat(mark(LAB, zip(), "--late=" + days)).contains("2 days late", "2 marks written", "no notices");
    }

    @Test
    void aDownloadFromCanvasWithoutALateFlagNeedsNoCheck() throws IOException {
        handIn("liwei_122_901_", "bergann_121_900_");

        assertThat(mark("Name\nAnn Berg\nWei Li\n".getBytes(StandardCharsets.UTF_8)))
                .contains("no notices");
    }

    @Test
    void aZipThatIsCutOffOrLeavesItsFolderIsRefused() throws IOException {
        files.put("../bo/A.java", "");
        Path zip = zip();
        try (DownloadUnpacker unpacked = new DownloadUnpacker()) {
            assertThatThrownBy(() -> unpacked.folderOf(zip)).hasMessageContaining("leads out of its folder");
            Files.write(zip, Arrays.copyOf(Files.readAllBytes(zip), 40));
            assertThatThrownBy(() -> unpacked.folderOf(zip)).hasMessageContaining("download it again");
        }
    }

    @Test
    void anEntryThatCannotBeUnpackedConcernsOnlyItsLearner() throws IOException {
        handIn("ann/" + "é".repeat(200) + "/", "bo/", "bo/../ann/", "cy/", "cy//", "dag/");
        files.put("dag/what\0?.pdf", "");
        files.put("dag/notes.pdf", "");
        files.put("dag/notes.pdf/page.png", "");

        assertThat(mark(LAB, zip()))
                .contains(
                        "2 marks written", "no mark for bo", "leads out of its folder", "no mark for cy", "same name");
    }

    @Test
    void aLateAttemptWithTheSameCodeIsOnTime() throws IOException {
        handIn("V_ann_attempt_2027-03-01-10-00-00_", "V_ann_attempt_2027-03-03-10-00-00_");

        assertThat(mark(LAB, zip()))
                .contains("the attempt of 2027-03-01 10:00 has the same code")
                .doesNotContain("days late");
    }

    @Test
    void aLateAttemptThatReplacesAPunctualOneIsListedUntilItsDaysAreEntered() throws IOException {
        handIn("V_ann_attempt_2027-03-03-10-00-00_");
        files.put("V_ann_attempt_2027-03-01-10-00-00_" + FILE, source("VersionedRegister", "int score = 75;"));
        Path table = Files.writeString(folder.resolve("late.csv"), "name,days\nann,2\n");

        assertThat(mark("Name,Username\nAnn Berg,ann\n".getBytes(StandardCharsets.UTF_8)))
                .contains("a late hand-in replaces that of 2027-03-01 10:00");
        assertThat(mark(LAB, zip(), "--late=" + table)).doesNotContain("hand-in replaces");
    }

    @Test
    void inBrightspaceAnotherLearnersLoginOrNumberPreventsAMatch() throws IOException {
        handIn("61-8 - wli Ann Berg - Mar 1, 2027 900 AM/", "62-8 - Wei Li 70011 - Mar 1, 2027 900 AM/");
        String roster = "Name,Username,Student ID\nAnn Berg,ab,70011\nWei Li,wli,70012\n";

        assertThat(mark(roster.getBytes(StandardCharsets.UTF_8))).contains("0 marks written");
        assertThat(mark("Name\nWei Li\n".getBytes(StandardCharsets.UTF_8))).contains("1 mark written");
    }

    private void handIn(String... prefixes) {
        Stream.of(prefixes).forEach(prefix -> files.put(prefix + FILE, source("VersionedRegister", "int score = 80;")));
    }

    private static String fill(String template, int row, String type) {
        String person = template.contains("Abgaben") ? PEOPLE.get(row).replace("ü", "ue") : PEOPLE.get(row);
        // In the C locale, Java cannot name a file beyond ASCII.
        boolean isUnicode = "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
        String[] cells = (isUnicode ? person : person.replace('ë', 'e').replace('ü', 'u')).split(",");
        return template.replace("GIVEN", cells[0])
                .replace("FAMILY", cells[1])
                .replace("LOGIN", cells[2])
                .replace("ID", "" + (50_100 + row))
                .replace("FILE", "STEM.java")
                .replace("STEM", type);
    }

    static String source(String type, String body) {
        return "package gossipkit.exercise.versions; public class " + type + " { " + body + " }";
    }

    private Path zip() throws IOException {
        Path file = folder.resolve("download.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> entry : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }

    private String mark(byte[] roster) throws IOException {
        return mark(LAB, zip(), "--roster=" + Files.write(folder.resolve("roster.xls"), roster));
    }

    /** Writes the marks to the folder {@code out} beside the submissions, and returns the screen. */
    static String mark(Lab lab, Path in, String... options) {
        return mark(lab, in, Instant.EPOCH, options);
    }

    /** The batch runs at that time. */
    static String mark(Lab lab, Path in, Instant now, String... options) {
        Path out = in.resolveSibling("out");
        BatchOrder order =
                new BatchOrder(lab, in, new RecordedFolder(out, new Backups()), Seed.of(1), "process", 0, false, false);
        try (DownloadUnpacker unpacked = new DownloadUnpacker()) {
            GradebookOptions.Opened opened = CommandLine.populateCommand(new CourseOptions(), options)
                    .open(
                            KitFolder.find(),
                            order,
                            MarkingScheme.Work.CODE,
                            new KeptOptions(
                                    new ResultsFolder(order.results(), MarkingScheme.Work.CODE), lab, notice -> {}),
                            unpacked.folderOf(in),
                            unpacked,
                            now);
            opened.keep();
            Gradebook book = opened.gradebook();
            List<Submission> compared = new ArrayList<>();
            Consumer<List<Submission>> compare = commits -> {
                compared.addAll(commits);
                commits.forEach(commit -> enter(commit, lab, book));
            };
            book.choose(compare).forEach(one -> enter(one, lab, book));
            book.export().write(order.results());
            StringBuilder screen = new StringBuilder(
                    opened.submissions().naming() + "\n" + book.export().summary(out));
            opened.evidence().forEach(line -> screen.append(line).append('\n'));
            opened.submissions()
                    .all()
                    .forEach(one -> book.noteOn(one.name())
                            .ifPresent(note -> OutputFolder.writeFile(out.resolve(one.folder() + ".note"), note)));
            return screen.append("commits compared: ")
                    .append(compared.size()
                            - compared.stream()
                                    .map(commit -> Clone.submissionOf(commit.name()))
                                    .distinct()
                                    .count())
                    .append(".\n")
                    .toString();
        }
    }

    private static void enter(Submission one, Lab lab, Gradebook book) {
        enter(one, lab, book, MarkingScheme.Work.CODE);
        if (book.scheme().hasTestsPart()) {
            enter(one, lab, book, MarkingScheme.Work.TESTS);
        }
    }

    private static void enter(Submission one, Lab lab, Gradebook book, MarkingScheme.Work work) {
        try {
            book.enter(one.name(), work, scoreOf(work == MarkingScheme.Work.CODE ? one.read(lab) : one.readTests(lab)));
        } catch (Ungradable why) {
            if (why.verdict() == Verdict.NOT_FOUND) {
                book.enter(
                        one.name(),
                        work,
                        Score.of(Points.ZERO, why.reason()).withCompiles(work != MarkingScheme.Work.CODE));
            } else {
                book.withhold(one.name(), why.verdict() + " " + why.reason());
            }
        }
    }

    private static Score scoreOf(SubjectSources sources) {
        String code = String.join("", sources.files().values());
        if (code.contains(StoredScores.TYPO) || !code.contains("class ")) {
            return Score.of(Points.ZERO, "no compile").withCompiles(false);
        }
        // Real code, such as the reference, has more digits than a score.
        String digits = code.contains("TODO") ? "" : code.replaceAll("\\D", "");
        return Score.of(Points.of(digits.length() > 3 ? 100 : Integer.parseInt("0" + digits)), "read");
    }
}
