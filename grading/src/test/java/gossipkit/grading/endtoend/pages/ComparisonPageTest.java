package gossipkit.grading.endtoend.pages;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.mutation.fixtures.Browser;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebElement;

/** The page of a comparison, and the pages of its runs, in a real browser. */
@Tag("weekly")
class ComparisonPageTest {

    private static final String PAGE = "a #1 & b.html";

    @TempDir
    private static Path folder;

    private static Browser browser;
    private static String printed;

    @BeforeAll
    static void simulate() throws Exception {
        browser = Browser.start();
        String scenario = "simulate solution mutant:no-suspect-state --nodes 12 --crash 3@10s --for 35s --seeds 5"
                + " --loss 10% --fanout 3 --html";
        List<Object> words = new ArrayList<>(List.of(scenario.split(" ")));
        words.add(folder.resolve(PAGE));
        printed = KitRun.of(words.toArray()).ending(0);
        new Subjects()
                .find("solution")
                .base()
                .files()
                .forEach((name, text) -> OutputFolder.writeFile(
                        folder.resolve("thrower/" + name),
                        text.replace("gossipkit.solution", "gossipkit.exercise")
                                .replace("void leave() {", "void leave() { Integer.parseInt(\"boom\");")));
        new WorkingFolder(folder)
                .kit(
                        1,
                        "simulate thrower --isolation none --nodes 5 --leave node4@15500ms --for 30s --html threw.html");
    }

    @AfterAll
    static void quit() {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void thePageBeginsWithTheTableOfTheTerminal() {
        open(PAGE);

        assertThat(browser.all("main > :first-child #figures tbody tr"))
                .hasSizeGreaterThan(7)
                .allSatisfy(row -> assertThat(squeezed(printed)).contains(squeezed(row.getText())));
        assertThat(text("#figures")).containsPattern("false deaths 0 \\* [1-9]").contains("skipped");
        assertThat(text("#settings")).isEqualTo("12 members, 35.0 s, loss 10%, crash 3@10s");
    }

    @Test
    void thePanelsOfAChartHaveTheSameLabelledAxesAndALineForEachSeed() {
        open(PAGE);

        for (int chart = 1; chart <= browser.all(".chart").size(); chart++) {
            List<WebElement> panels = browser.all(".chart:nth-of-type(" + chart + ") svg");
            assertThat(panels).hasSize(2);
            assertThat(panels.getFirst().getText())
                    .contains("35", "seconds")
                    .isEqualTo(panels.getLast().getText());
        }
        assertThat(browser.all(".chart:first-of-type .seed")).hasSize(10);
    }

    @Test
    void eachRunOpensInThePlayerWithItsSettingsAndAYAxis() {
        open(PAGE);
        assertThat(browser.all("#runs a")).hasSize(10);

        browser.all("#runs a").get(6).click();
        settle();

        assertThat(text("h1")).isEqualTo("mutant:no-suspect-state: 12 members, 35.0 s, seed 2, loss 10%, crash 3@10s");
        assertThat(browser.all(".y-axis"))
                .hasSize(3)
                .allSatisfy(axis -> assertThat(squeezed(axis.getText())).matches("[1-9].* 0"));
        assertThat(text(".figures")).contains("first suspected skipped");
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void eachFalseSuspicionIsListedAndLeadsToItsMoment() {
        open("a #1 & b-runs/run-1.html");
        List<WebElement> alarms = browser.all("#alarms button");
        assertThat(text(".figures")).contains("false suspicions raised " + alarms.size() + " ");
        String[] words = squeezed(alarms.getLast().getText()).split(" ");

        alarms.getLast().click();
        settle();

        assertThat(text("#now")).contains(words[2] + " now believes SUSPECT: " + words[4]);
    }

    @Test
    void aMemberThatThrowsIsToldFirstAndIsNotDrawnAsRunning() {
        open("threw.html");

        assertThat(text("h1")).contains("15.5 s of 30.0 s");
        assertThat(text("h1 + #failure")).contains("at 15.500 s", "node4 threw NumberFormatException", "Myself.java:");
        assertThat(text("#view")).contains("running 4", "threw or hung 1 node4");
    }

    @Test
    void isAccessibleAndFitsAPhone() {
        for (String page : List.of(PAGE, "a #1 & b-runs/run-1.html", "threw.html")) {
            browser.open(folder.resolve(page), "", 360, "dark");
            settle();

            assertThat(browser.violations()).as(page).isEmpty();
            assertThat(browser.sidewaysScroll()).as(page).isZero();
        }
    }

    private static void open(String page) {
        browser.open(folder.resolve(page), "", 1_280, "light");
        settle();
    }

    private static void settle() {
        browser.run("return new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => done())))");
    }

    private static String text(String css) {
        return squeezed(browser.run("return document.querySelector(arguments[0]).innerText", css)
                .toString());
    }

    private static String squeezed(String text) {
        return text.replaceAll("\\s+", " ").strip();
    }
}
