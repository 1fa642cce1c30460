package gossipkit.grading.mutation.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.mutation.MutantRun;
import gossipkit.grading.mutation.SmallReport;
import gossipkit.grading.mutation.fixtures.Browser;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.WebElement;

/** The instructor's pages in a real browser. */
@Tag("weekly")
class InstructorPageTest {

    private static final List<String> SOME = List.of("no-indirect-probe", "hands-out-its-own-list");

    @TempDir
    private static Path real;

    @TempDir
    private static Path hostile;

    private static Browser browser;

    @BeforeAll
    static void writePages(@TempDir Path cache) throws Exception {
        browser = Browser.start();
        Equipment kit = Equipment.ofKit();
        KnownMutants known = new KnownMutants(KitFolder.find());
        List<KnownMutant> some =
                known.list().stream().filter(one -> SOME.contains(one.id())).toList();
        MutantRun run = new MutantRun(kit.subjects(), kit.grader(Swim.LAB), 1, 1);
        InstructorReport report = new LabAnalysis(new KitFolder(cache), new Subjects().find("solution"), some, run)
                .report(SmallReport.NO_PIT, (done, total) -> {});
        new InstructorFolder(real, new Backups()).write(List.of(report));
        new InstructorFolder(hostile, new Backups()).write(List.of(SmallReport.report()));
    }

    @AfterAll
    static void closeBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void showsTheScoresAndTheMatrixOfARealRun() {
        open(real, "report.html", 1_280, "light");

        assertThat(browser.find("#scores").getText()).contains("100.0 % 2 / 2", "run now", "100.0 of 100 points");
        assertThat(browser.find("#survivors").getText())
                .contains("Every written mutant is killed", "PIT: not run", "mvn -Pmutation verify")
                .doesNotContain("exclusion");
        assertThat(browser.find("#changes").getText()).contains("first report");
        assertThat(mutants()).containsExactly("no-indirect-probe", "hands-out-its-own-list");
        assertThat(browser.all(".matrix td.alone")).hasSize(1);
    }

    @Test
    void aMutantsLinkShowsItsChange() {
        open(hostile, "report.html", 1_280, "light");
        assertThat(browser.find("#mutant-two").isDisplayed()).isFalse();

        browser.find(".matrix a[href='#mutant-two']").click();

        assertThat(browser.find("#mutant-two .diff").getText()).containsPattern("- +return 1;\\s+\\+ +return 2;");
        assertThat(browser.find("#mutant-mute").isDisplayed()).isFalse();
    }

    @Test
    void scoreAndVerdictStayBesideTheNameWhileTheMatrixScrolls() {
        open(real, "report.html", 900, "light");

        browser.run("document.querySelector('#matrix .scroll').scrollLeft = 500");

        Rectangle name = browser.find(".matrix tbody th").getRect();
        Rectangle score = browser.find(".matrix td.score").getRect();
        Rectangle verdict = browser.find(".matrix td.verdict").getRect();
        assertThat(score.getX()).isCloseTo(name.getX() + name.getWidth(), within(2));
        assertThat(verdict.getX()).isCloseTo(score.getX() + score.getWidth(), within(2));
        assertThat(browser.find(".matrix td.verdict").getText()).isEqualTo("killed, not passed");
    }

    @ParameterizedTest
    @ValueSource(ints = {360, 900, 1_280})
    void noColumnOfTheMatrixCoversAnotherAfterSorting(int width) {
        open(real, "report.html", width, "light");

        browser.run("document.querySelector('.matrix th.score button').click()");
        browser.run("return new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");

        List<Rectangle> cells = browser.all(".matrix tbody tr:first-child > :nth-child(-n + 5)").stream()
                .map(WebElement::getRect)
                .toList();
        for (int next = 1; next < cells.size(); next++) {
            Rectangle before = cells.get(next - 1);
            assertThat(cells.get(next).getX()).isCloseTo(before.getX() + before.getWidth(), within(2));
        }
    }

    @Test
    void aMutantsCardHasItsKillersItsCostAndItsPass() {
        open(real, "report.html", 1_280, "light");

        browser.find(".matrix a[href='#mutant-hands-out-its-own-list']").click();

        assertThat(browser.find("#mutant-hands-out-its-own-list .facts").getText())
                .containsPattern(
                        "it loses\\s+[\\d.]+ in \\w+\\s+a learner with this bug\\s+passes\\s+killed by\\s+\\w+\\.");
    }

    @Test
    void eachRuleLeadsToItsChecksAndItsMutants() {
        open(real, "report.html", 1_280, "light");

        assertThat(browser.all("#rules tbody tr"))
                .hasSameSizeAs(Swim.LAB.rules())
                .map(row -> row.getDomProperty("textContent").strip())
                .filteredOn(row -> row.contains("no-indirect-probe"))
                .singleElement()
                .asString()
                .startsWith("P4")
                .contains("ClassicMistakeChecks#");
    }

    @Test
    void aClassicMutantsSmallestRunIsOneClickAway() {
        open(real, "report.html", 1_280, "light");
        WebElement row = browser.find("#classic-no-indirect-probe > summary");
        assertThat(row.getText()).contains("no relay is asked", "not passed", "classic mistake A", "indirect_probe.");
        assertThat(browser.find("#classics svg").isDisplayed()).isFalse();

        row.click();

        assertThat(browser.find("#classics svg").isDisplayed()).isTrue();
    }

    @Test
    void theIndexLeadsToEachLabAndBack() {
        open(hostile, "index.html", 360, "dark");
        assertThat(browser.violations()).isEmpty();
        assertThat(browser.sidewaysScroll()).isZero();

        open(hostile, "index.html", 1_280, "light");
        assertThat(browser.violations()).isEmpty();
        assertThat(browser.find(".labs tbody").getText()).contains("swim", "50.0 % 1 / 2", "V1, V2", "first report");
        browser.find(".labs tbody a").click();
        assertThat(browser.find("h1").getText()).endsWith("swim");
        browser.find(".page-head a").click();
        assertThat(browser.all(".labs tbody tr")).hasSize(1);
    }

    @Test
    void theMatrixIsSortedByMouseAndByKeyboard() {
        open(real, "report.html", 1_280, "light");
        WebElement mutant = browser.find(".matrix thead button");

        mutant.click();
        assertThat(mutants()).containsExactly("hands-out-its-own-list", "no-indirect-probe");
        mutant.sendKeys(Keys.ENTER);
        assertThat(mutants()).containsExactly("no-indirect-probe", "hands-out-its-own-list");
        assertThat(browser.find(".matrix thead th").getDomAttribute("aria-sort"))
                .isEqualTo("descending");

        String first = browser.find(".matrix th.check").getText();
        browser.find("#check-order").sendKeys(Keys.ARROW_DOWN);
        assertThat(browser.find(".matrix th.check").getText()).isNotEqualTo(first);
        browser.find("#check-order").sendKeys(Keys.ARROW_UP);
        assertThat(browser.find(".matrix th.check").getText()).isEqualTo(first);
    }

    @Test
    void theMatrixLeadsToAllMutantsInTheSources() {
        open(real, "report.html", 1_280, "light");

        browser.find("#matrix a[href='mutation-report.html']").click();

        assertThat(elements()).contains("All files", "GossipProtocol.java");
    }

    @Test
    void everyoneCanReadItAnywhere() {
        for (Path folder : List.of(real, hostile)) {
            for (String scheme : List.of("light", "dark")) {
                open(folder, "report.html", 1_600, scheme);
                browser.unfold();
                assertThat(browser.violations()).as(scheme).isEmpty();
                assertThat(browser.sidewaysScroll()).isZero();
            }
            open(folder, "report.html", 360, "light");
            browser.unfold();
            assertThat(browser.sidewaysScroll()).isZero();
        }
    }

    @Test
    void whatMutantsSayIsShownAsItIs() {
        open(hostile, "report.html", 1_280, "light");
        browser.unfold();

        assertThat(browser.find("#survivors").getText())
                .contains("<b>counts</b> & twice", "2 open", "No run of the checks reaches this code");
        assertThat(browser.find("#exclusions").getText()).contains("It is 1 anyway.");
        assertThat(browser.all("main b, main script")).isEmpty();
    }

    @Test
    void theReportOfAllToolsShowsTheSources() {
        open(hostile, "mutation-report.html", 1_280, "light");

        assertThat(elements()).contains("All files", "Pinger.java", "Killed");
        open(real, "mutation-report.html", 1_280, "light");
        assertThat(elements()).contains("GossipProtocol.java");
    }

    private static void open(Path folder, String page, int width, String scheme) {
        Path file = folder.resolve(page);
        browser.open(file, width, scheme);
        assertThat(browser.requests()).containsExactly(file.toUri().toString());
        assertThat(browser.consoleErrors()).isEmpty();
    }

    private static List<String> mutants() {
        return browser.all(".matrix tbody th").stream().map(WebElement::getText).toList();
    }

    /** The text in all shadows of the application. */
    private static String elements() {
        return (String) browser.run("""
                const text = (node) => [...node.childNodes].map((child) =>
                  child.nodeType === 3 ? child.data : text(child)).join("") + (node.shadowRoot ? text(node.shadowRoot) : "");
                return text(document.querySelector("mutation-test-report-app"));
                """);
    }
}
