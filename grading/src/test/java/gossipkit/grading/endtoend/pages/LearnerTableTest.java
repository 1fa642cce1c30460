package gossipkit.grading.endtoend.pages;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.endtoend.pages.GeneratedCohort.Story;
import gossipkit.grading.endtoend.pages.GeneratedCohort.Student;
import gossipkit.grading.mutation.fixtures.Browser;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Collator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebElement;
import tools.jackson.databind.json.JsonMapper;

/** The table of {@code class.html} for a real batch of 300, in a real browser, against final.csv and the upload. */
@Tag("weekly")
class LearnerTableTest {

    private static final int SIZE = 300;
    private static final int MOODLES_DECIMALS = 5;
    private static final String TABLES = "--roster worksheet.csv --late late.csv --adjust adjust.csv";
    private static final String READ_ROWS = """
            const text = (row, css) => row.querySelector(css)?.textContent ?? "";
            return JSON.stringify([...document.querySelectorAll(".learners tbody tr")]
                .filter(row => row.checkVisibility())
                .map(row => ({name: text(row, ".name"), mark: text(row, ".mark strong"), note: text(row, ".mark p"),
                    result: text(row, ".badge"), late: text(row, ".late"), score: text(row, ".figure"),
                    reason: text(row, ".remark"), line: text(row, ".decision code")})));
            """;

    @TempDir
    private static Path folder;

    private static Browser browser;
    private static GeneratedCohort cohort;
    private static Path page;

    record Row(
            String name,
            String mark,
            String note,
            String result,
            String late,
            String score,
            String reason,
            String line) {}

    @BeforeAll
    static void gradeTheCohort() throws Exception {
        browser = Browser.start();
        cohort = new GeneratedCohort(folder, SIZE);
        cohort.batch("out", TABLES);
        page = folder.resolve("out/class.html");
    }

    @AfterAll
    static void quit() {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void eachRowAgreesWithTheFinalMarksAndTheUpload() throws IOException {
        browser.open(page);
        Map<String, Row> rows = shownRows().stream().collect(Collectors.toMap(Row::name, row -> row));
        List<CSVRecord> marks = csv("out/final.csv");
        Map<String, BigDecimal> upload = upload("out");

        assertThat(rows.get(labelOf(cohort.with(Story.LIMITED).getFirst())).reason())
                .contains("without a pass, it counts as 69.0");
        assertThat(rows).hasSize(SIZE + GeneratedCohort.STRANGERS.size()).hasSameSizeAs(marks);
        for (int index = 0; index < SIZE; index++) {
            Student student = cohort.students().get(index);
            CSVRecord mark = marks.get(index);
            Row row = rows.get(labelOf(student));
            BigDecimal uploaded = upload.get("Participant " + student.number());
            assertThat(mark.get("learner")).isEqualTo(student.name());
            assertThat(List.of(row.result(), row.reason(), row.late()))
                    .containsExactly(resultIn(mark), mark.get("remark"), lateDaysOf(student));
            if (student.story() != Story.ONLY_AN_ORAL_EXAM) {
                assertThat(row.score()).as(row.name()).isEqualTo(mark.get("score"));
            }
            if (mark.get("final").isEmpty()) {
                assertThat(row.mark()).as(row.name()).isEmpty();
            } else {
                assertThat(new BigDecimal(row.mark())).as(row.name()).isEqualTo(scaled(mark.get("final")));
            }
            if (uploaded == null) {
                assertThat(row.note()).as(row.name()).isEqualTo(row.mark().isEmpty() ? "" : "not written");
            } else {
                assertThat(new BigDecimal(row.mark())).as(row.name()).isEqualByComparingTo(uploaded);
                assertThat(row.note()).as(row.name()).isEmpty();
            }
        }
        assertThat(marks.subList(SIZE, marks.size()))
                .allSatisfy(stranger -> assertThat(
                                rows.get(stranger.get("submission").replace("'", "")))
                        .returns("fits nobody", Row::result)
                        .returns(stranger.get("remark"), Row::reason));
    }

    @Test
    void eachFigureOfTheHeadlineCountsTheRowsThatItShows() throws IOException {
        browser.open(page);
        List<Row> all = shownRows();
        List<CSVRecord> marks = csv("out/final.csv");

        assertThat(browser.find("#learners").getText()).isEqualTo("300 learners");
        for (String result : List.of("passed", "not passed", "without a mark", "fits nobody")) {
            long count =
                    marks.stream().filter(mark -> resultIn(mark).equals(result)).count();
            assertChoice(result, count, all, row -> row.result().equals(result));
        }
        assertChoice(
                "late",
                count(Story.LATE, Story.FAILS_BY_LATENESS),
                all,
                row -> !row.late().isEmpty());
        long open = count(Story.NOT_COMPILED, Story.UNREADABLE, Story.NOTHING) + GeneratedCohort.STRANGERS.size();
        assertChoice("needs a decision", open, all, row -> !row.line().isEmpty());
        assertChoice("in all", marks.size(), all, _ -> true);
    }

    @Test
    void theDistributionCountsTheFinalMarksOnTheUploadsScale() throws IOException {
        browser.open(page);
        List<Double> marks = csv("out/final.csv").stream()
                .map(mark -> mark.get("final"))
                .filter(mark -> !mark.isEmpty())
                .map(Double::valueOf)
                .toList();
        List<String> columns = new ArrayList<>();
        for (int tens = 0; tens <= 10; tens++) {
            int bin = tens;
            columns.add(Long.toString(
                    marks.stream().filter(mark -> (int) (mark / 10) == bin).count()));
        }

        assertThat(texts(".distribution .count")).isEqualTo(columns);
        assertThat(texts(".distribution .from")).startsWith("0", "2").endsWith("18", "20");
        assertThat(texts("#mark-count, #mark-maximum")).containsExactly(Integer.toString(marks.size()), "20.00");
    }

    @Test
    void theTableBeginsOnTheFirstScreenFitsItAndKeepsItsHeaderInSight() {
        browser.open(page);

        assertThat(browser.find(".distribution").getRect().height).isLessThan(200);
        assertThat(browser.find(".learners tbody").getLocation().y).isLessThan(550);
        browser.unfold();
        assertThat(browser.sidewaysScroll()).isZero();
        assertThat(browser.run("const box = document.querySelector('.learners').parentElement;"
                        + " return box.scrollWidth - box.clientWidth"))
                .isEqualTo(0L);
        assertThat(browser.run("document.querySelector('.learners').rows[200].scrollIntoView();"
                        + " return Math.round(document.querySelector('.learners th').getBoundingClientRect().top)"))
                .isEqualTo(0L);
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void theRowsAreSortedByName() {
        browser.open(page);

        assertThat(shownRows().stream().map(row -> row.name().split(" ")[0]).distinct())
                .containsSubsequence(
                        "Ada", "Chloe", "\u00c9mile", "homework", "Liam", "\u0141ukasz", "Mei", "Zo\u00eb");
        assertThat(shownRows().stream().map(Row::name).filter(name -> name.startsWith("Ada ")))
                .isSortedAccordingTo(Collator.getInstance(Locale.ENGLISH));
    }

    @Test
    void theSearchFindsIdsAddressesAndNamesWithoutAccents() {
        browser.open(page);
        Student absent = cohort.with(Story.NOTHING).getFirst();

        assertThat(found(Integer.toString(absent.number()))).containsExactly(absent.name());
        assertThat(found(absent.address().toUpperCase(Locale.ROOT))).containsExactly(absent.name());
        assertThat(found("Jorgensen")).hasSize(21).allMatch(name -> name.contains("J\u00f8rgensen"));
        assertThat(found("muller, lukasz")).containsExactly("\u0141ukasz M\u00fcller");
    }

    @Test
    void aReportHasTheLearnersNameAndTheirMarkAsItsLargeFigure() {
        Student late = cohort.with(Story.LATE).getFirst();
        browser.open(page);
        found(late.address());

        browser.find(".learners tr:not([hidden]) .name a").click();

        assertThat(browser.find("h1").getText()).isEqualTo(late.name());
        assertThat(browser.find(".final").getText()).isEqualTo("final mark: 90.0 of 100, passed");
    }

    @Test
    void theCopiedLinesSettleAllDecisions() throws Exception {
        browser.open(page);
        List<Student> absent = cohort.with(Story.NOTHING);
        StringBuilder table = new StringBuilder(Files.readString(folder.resolve("adjust.csv")));
        int strangers = 0;
        for (Row row : shownRows()) {
            String author =
                    row.result().equals("fits nobody") ? absent.get(strangers++).address() : "";
            table.append(row.line().replace("MARK", "50").replace("NAME", author));
        }
        Files.writeString(folder.resolve("decided.csv"), table);

        browser.open(regraded("decided", "--roster worksheet.csv --late late.csv --adjust decided.csv"));

        assertThat(shownRows())
                .hasSize(SIZE)
                .allMatch(row -> row.line().isEmpty() && !row.mark().isEmpty());
        assertThat(upload("decided"))
                .hasSize(SIZE - cohort.with(Story.OTHER_MARK_IN_MOODLE).size());
    }

    @Test
    void withoutARosterTheRowsAreTheSubmissions() throws Exception {
        browser.open(regraded("plain", ""));

        assertThat(shownRows())
                .map(row -> List.of(row.name(), row.mark()))
                .containsExactlyInAnyOrderElementsOf(csv("plain/final.csv").stream()
                        .map(mark -> List.of(mark.get("submission").replaceFirst("^'", ""), mark.get("final")))
                        .toList());
    }

    @Test
    void anAnonymousPageHasTheSameMarksAndNoNameIdOrAddress() throws Exception {
        browser.open(page);
        List<Row> named = shownRows();
        Student first = cohort.students().getFirst();
        Files.writeString(
                folder.resolve("personal.csv"), "submission: " + first.submission() + ",Dear " + first.name());

        Path anonymous = regraded("anonymous", TABLES + " --anonymous --comments personal.csv");
        browser.open(anonymous);

        assertThat(shownRows())
                .map(LearnerTableTest::figuresOf)
                .containsExactlyInAnyOrderElementsOf(
                        named.stream().map(LearnerTableTest::figuresOf).toList());
        String shown = browser.find("main").getDomProperty("outerHTML")
                + Files.readString(anonymous.resolveSibling("class.json"))
                + Files.readString(anonymous.resolveSibling("class.md"));
        assertThat(shown).doesNotContain("uni.example", "homework");
        assertThat(cohort.students())
                .allSatisfy(one -> assertThat(shown)
                        .doesNotContain(Integer.toString(one.number()))
                        .doesNotContain(one.name().split(" ", 2)));
    }

    private static List<String> figuresOf(Row row) {
        return List.of(row.mark(), row.note(), row.result(), row.late(), row.score());
    }

    private static void assertChoice(String label, long count, List<Row> all, Predicate<Row> belongs) {
        WebElement choice = browser.all(".choices label").stream()
                .filter(one -> one.getText().matches("\\d+\\s+" + label))
                .findFirst()
                .orElseThrow();
        choice.click();

        assertThat(count).as(label).isPositive();
        assertThat(choice.getText()).matches(count + "\\s+" + label);
        assertThat(shownRows())
                .hasSize((int) count)
                .isEqualTo(all.stream().filter(belongs).toList());
    }

    private static long count(Story... stories) {
        return cohort.students().stream()
                .filter(one -> List.of(stories).contains(one.story()))
                .count();
    }

    /** Namesakes get their number. */
    private static String labelOf(Student student) {
        long namesakes = cohort.students().stream()
                .filter(one -> one.name().equals(student.name()))
                .count();
        return student.name() + (namesakes > 1 ? " (" + student.number() + ")" : "");
    }

    private static String lateDaysOf(Student student) {
        return switch (student.story()) {
            case LATE -> "1";
            case FAILS_BY_LATENESS -> "4";
            default -> "";
        };
    }

    private static String resultIn(CSVRecord mark) {
        return switch (mark.get("passed")) {
            case "true" -> "passed";
            case "false" -> "not passed";
            default -> mark.get("learner").isEmpty() ? "fits nobody" : "without a mark";
        };
    }

    private static BigDecimal scaled(String percent) {
        return new BigDecimal(percent)
                .multiply(BigDecimal.valueOf(GeneratedCohort.MAXIMUM))
                .divide(BigDecimal.valueOf(100), 2, RoundingMode.HALF_UP);
    }

    /** The marks by participant, as Moodle stores them. */
    private static Map<String, BigDecimal> upload(String out) throws IOException {
        Map<String, BigDecimal> marks = new HashMap<>();
        for (CSVRecord row : csv(out + "/moodle/marks.csv")) {
            marks.put(row.get(0), new BigDecimal(row.get("Grade")).setScale(MOODLES_DECIMALS, RoundingMode.HALF_UP));
        }
        return marks;
    }

    /** The page of another batch, which starts with the cached grades of the first. */
    private static Path regraded(String out, String options) throws Exception {
        PathUtils.copyDirectory(folder.resolve("out"), folder.resolve(out));
        cohort.batch(out, ("--forget roster,late,adjust " + options).strip());
        return folder.resolve(out).resolve("class.html");
    }

    private static List<String> found(String words) {
        WebElement search = browser.find("#filter-name");
        search.clear();
        search.sendKeys(words);
        return shownRows().stream().map(Row::name).toList();
    }

    private static List<Row> shownRows() {
        return List.of(new JsonMapper().readValue((String) browser.run(READ_ROWS), Row[].class));
    }

    private static List<String> texts(String css) {
        return browser.all(css).stream().map(WebElement::getText).toList();
    }

    private static List<CSVRecord> csv(String path) throws IOException {
        CSVFormat format = CSVFormat.RFC4180.builder().setHeader().get();
        try (CSVParser parser = CSVParser.parse(Files.readString(folder.resolve(path)), format)) {
            return parser.getRecords();
        }
    }
}
