package gossipkit.grading.endtoend.pages;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.mutation.fixtures.Browser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** {@code class.html} of a real batch with {@code rules: page}, in a real browser. */
@Tag("weekly")
class CohortPageTest {

    private static final String MUTANT = "mutant:keeps-probing-after-leave";
    private static final String CHECK = "leave.after-leaving-ticks-do-nothing";
    private static final String FIELD = "textarea[data-check='" + CHECK + "']";

    @TempDir
    private static Path folder;

    private static Browser browser;
    private static Path page;

    @BeforeAll
    static void gradeACohort() throws Exception {
        browser = Browser.start();
        OutputFolder.writeFile(folder.resolve("course/course.yaml"), "labs: {swim: {rules: page}}");
        handIn("ada", MUTANT);
        handIn("alan", MUTANT);
        handIn("grace", MUTANT);
        handIn("anna", "exercise");
        OutputFolder.writeFile(folder.resolve("in/bob/GossipProtocol.java"), "class GossipProtocol {");
        Files.writeString(folder.resolve("late.csv"), "ada,1");
        batch("--late late.csv");
        page = folder.resolve("out/class.html");
    }

    @AfterAll
    static void quit() {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void theTableIsOnTheFirstScreenWithTheMarkBesideTheScore() {
        browser.open(page);

        assertThat(browser.find("table.learners").getLocation().y).isLessThan(800);
        assertThat(texts("table.learners thead th"))
                .startsWith("Learner", "Mark out of 100", "Result", "Late days", "Score");
        List<String> ofAda = texts("table.learners tbody tr:first-child td");
        assertThat(Double.parseDouble(ofAda.get(0))).isLessThan(Double.parseDouble(ofAda.get(3)));
    }

    @Test
    void backFromAReportKeepsOrderAndFilter() {
        browser.open(page);
        browser.find("table.learners thead button").click();
        browser.find("#filter-name").sendKeys("ra");
        browser.reload();
        assertThat(shownNames()).containsExactly("grace");
        browser.find("#filter-name").sendKeys(Keys.END, Keys.BACK_SPACE, Keys.BACK_SPACE);
        browser.all("table.learners thead button").get(4).click();
        browser.find(".choices [value='passed']").click();
        browser.find("nav [href='#learners']").click();
        assertThat(shownNames()).containsExactly("grace", "alan", "ada");

        browser.find("table.learners a[href*='alan']").click();
        assertThat(browser.find("h1").getText()).isEqualTo("alan");
        browser.back();

        assertThat(shownNames()).containsExactly("grace", "alan", "ada");
        assertThat(browser.find("[aria-sort]").getText()).isEqualTo("Score");
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void eachNameIsALinkToItsReport() {
        browser.open(page);

        assertThat(texts(".notices dt a")).containsExactly("bob");
        assertThat(texts(".shared > li:first-child .example a")).startsWith("ada", "alan", "grace");
        assertThat(texts(".alike a")).contains("ada", "alan", "grace");
        assertThat(browser.all("a[href^='reports/']"))
                .allSatisfy(link -> assertThat(link.getDomAttribute("href"))
                        .isEqualTo("reports/" + link.getDomProperty("textContent") + "/report.html"));
    }

    @Test
    void theNameOfARuleIsReadableAtAnyWidth() {
        for (int width : List.of(360, 1_280)) {
            browser.open(page, width, "light");
            browser.unfold();

            assertThat(texts(".rule strong")).contains(CHECK);
            assertThat(browser.all(".rule strong"))
                    .allSatisfy(name -> assertThat(name.getSize().height).isLessThan(width > 360 ? 30 : 80));
            assertThat(browser.sidewaysScroll()).isZero();
        }
        assertThat(browser.violations()).isEmpty();
    }

    @Test
    void theUntouchedStarterHasOneLineAndNoRule() throws IOException {
        browser.open(page);

        assertThat(texts("#starters a")).containsExactly("anna");
        assertThat(texts("[data-rule]")).containsOnly("3");
        assertThat(Files.readAllLines(folder.resolve("out/class.md")))
                .containsOnlyOnce("The untouched starter, which counts for no rule: `anna`.")
                .noneMatch(line -> line.startsWith("### bootstrap"));
    }

    @Test
    void aCommentSurvivesAReloadReachesTheReportsAndIsNotRemovedSilently() throws Exception {
        browser.open(page);
        browser.unfold();
        browser.find(FIELD).sendKeys("Stop ticking");
        browser.reload();
        save();
        assertThat(batch("--comments comments.csv")).doesNotContain("removes");
        assertThat(folder.resolve("out/reports/alan/report.txt")).content().contains("Stop ticking");

        browser.reload();
        assertThat(browser.all(".draft")).isEmpty();
        browser.find(FIELD).sendKeys(Keys.END, Keys.BACK_SPACE.toString().repeat("Stop ticking".length()));
        browser.reload();
        save();

        assertThat(batch("--comments comments.csv"))
                .contains("this run removes 1 comment of an earlier run: on " + CHECK + ": Stop ticking")
                .doesNotContain("changes nothing");
        assertThat(folder.resolve("out/reports/alan/report.txt")).content().doesNotContain("Stop ticking");
    }

    private static void save() throws IOException {
        browser.run("addEventListener('click', event => event.preventDefault(), {once: true})");
        WebElement link = browser.find("#save-comments");
        link.click();
        String address = URI.create(link.getDomAttribute("href")).getSchemeSpecificPart();
        Files.writeString(folder.resolve("comments.csv"), address.split(",", 2)[1]);
    }

    private static List<String> shownNames() {
        return texts("table.learners tbody tr:not([hidden]) .name");
    }

    private static List<String> texts(String css) {
        return browser.all(css).stream().map(WebElement::getText).toList();
    }

    private static void handIn(String learner, String subject) throws Ungradable {
        new Subjects()
                .find(subject)
                .files()
                .forEach((name, text) -> OutputFolder.writeFile(folder.resolve("in/" + learner + "/" + name), text));
    }

    private static String batch(String options) throws Exception {
        return new WorkingFolder(folder)
                .kit(0, "batch in --course course --no-mutants --isolation none --jobs 1 --out out " + options);
    }
}
