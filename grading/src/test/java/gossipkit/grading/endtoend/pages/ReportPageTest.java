package gossipkit.grading.endtoend.pages;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.mutation.fixtures.Browser;
import gossipkit.grading.report.html.ReportPage;
import gossipkit.grading.report.platform.Reports;
import gossipkit.grading.report.text.Feedback;
import gossipkit.grading.report.text.ReplayCommands;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** {@code report.html} in a real browser: a mutant's, as the kit writes it, and hostile ones. */
@Tag("ci")
class ReportPageTest {

    private static final String HOSTILE = Reports.HOSTILE
            + "</style></title></svg></pre><script>hostile()</script><img src=x onerror=hostile()>"
            + "' onclick='hostile()' \" onclick=\"hostile()\" ${hostile} \u05D0\u05D1\u202E\n" + "z".repeat(10_000);

    @TempDir
    static Path folder;

    private static Browser browser;
    private static Path report;

    @BeforeAll
    static void gradeAMutant() {
        browser = Browser.start();
        Kit.commandLine(Equipment.ofKit())
                .setOut(new PrintWriter(Writer.nullWriter()))
                .execute("grade", "mutant:no-indirect-probe", "--out", folder.toString());
        report = folder.resolve("report.html");
    }

    @AfterAll
    static void quit() {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void oneScreenTellsTheScoreAndWhatBrokeFirstAndWhy() {
        browser.open(report);

        assertThat(browser.find(".score").getText())
                .contains("90.0 of 100", "not passed", "no indirect probe (classic mistake A)");
        assertThat(browser.find(".first").getText()).contains("What broke first", "rule P4", "expected", "found");
        assertThat(
                        (Long)
                                browser.run(
                                        "return Math.round(document.querySelector('.first .breaks .said').getBoundingClientRect().bottom)"))
                .isLessThan(900);
    }

    @Test
    void theHeadNamesTheBrokenGuaranteeAndTheNextTaskOnce() {
        browser.open(report);

        assertThat(browser.find(".score").getText())
                .contains("guarantee: \"lost messages rarely make a running member a suspect")
                .containsOnlyOnce("Next")
                .doesNotContain("is next");
    }

    @Test
    void onAPhoneTheFirstFailureStandsOnceAndItsDiagramBeginsOnTheFirstScreen() {
        browser.open(report, 390, "light");

        assertThat((Long) browser.run(
                        "return Math.round(document.querySelector('.first .narrow').getBoundingClientRect().top)"))
                .isLessThan(800);
        browser.unfold();
        assertThat(browser.find("main").getText()).containsOnlyOnce("replay indirect_probe.silence-asks-the-relays");
    }

    @Test
    void theStepThatBreaksTheRuleIsMarked() {
        browser.open(report);

        assertThat(browser.all("[aria-labelledby=first] .wide .step.breaks"))
                .singleElement()
                .satisfies(step -> assertThat(step.getText()).contains("►", "node4: ALIVE -> SUSPECT"));
    }

    @Test
    void onAPhoneEachStepHasItsWholeNoteOnTheScreen() {
        browser.open(report, 390, "light");

        assertThat(browser.all("[aria-labelledby=first] .step-notes li"))
                .hasSameSizeAs(browser.all("[aria-labelledby=first] .narrow .step"))
                .allMatch(note -> note.isDisplayed() && note.getRect().x + note.getRect().width <= 390);
    }

    @Test
    void onAPhoneThePictureIsNotShrunkAndARowOfTheListSelectsItsStep() {
        browser.open(report, 390, "light");
        WebElement picture = browser.find(".first .narrow");
        assertThat(picture.getRect().width).isEqualTo(Integer.parseInt(picture.getDomAttribute("width")));
        assertThat(picture.getRect().x + picture.getRect().width).isLessThanOrEqualTo(390);

        browser.find(".first .step-notes .breaks").click();

        assertThat(browser.all(".first .narrow .step.breaks:focus")).hasSize(1);
        assertThat(browser.all(".first .step-notes .selected.breaks")).hasSize(1);
        assertThat(browser.find(".first .told").getText()).contains("node4: ALIVE -> SUSPECT", "~ ");
    }

    @Test
    void aFinalMarkIsLargerThanTheScore() throws IOException {
        Feedback mark =
                new Feedback(List.of("final mark: 9.0 of 100, not passed", "4 days late"), Optional.of(Points.of(9)));
        openWith(Reports.graded("mine"), mark);

        assertThat(fontSize(".final")).isGreaterThan(fontSize("#score") * 1.5);
        assertThat(browser.find(".score").getText()).startsWith("score of the checks: ");
    }

    @Test
    void aLimitedMarkIsLargerThanTheScore() throws IOException {
        openWith(Reports.losing(305), new Feedback(List.of()));

        assertThat(browser.find("#limited-mark").getText()).isEqualTo("69.0");
        assertThat(fontSize("#limited-mark")).isGreaterThan(fontSize("#score") * 1.5);
    }

    @Test
    void withoutAFinalMarkNoFigureIsLarge() throws IOException {
        openWith(Reports.losing(305), new Feedback(List.of("no final mark: too late")).aboveChecks());

        assertThat(browser.all("#limited-mark, .final")).isEmpty();
        assertThat(fontSize("#score")).isEqualTo(fontSize("body"));
    }

    @Test
    void aCommentKeepsItsLines() throws IOException {
        openWith(Reports.losing(0), new Feedback(List.of()).withComments(List.of("Try:\n    <b>x = 1;\nThen run it.")));

        assertThat(browser.find(".comment").getText()).isEqualTo("Try:\n    <b>x = 1;\nThen run it.");
    }

    private static void openWith(GradeReport report, Feedback feedback) throws IOException {
        browser.open(Files.writeString(
                folder.resolve("marked.html"),
                new ReportPage(report, ReplayCommands.inHandout("mine"), 1, feedback).html()));
    }

    private static double fontSize(String selector) {
        return Double.parseDouble(
                browser.find(selector).getCssValue("font-size").replace("px", ""));
    }

    @Test
    void aRulesNumberOpensItsTextByKeyboard() {
        browser.open(report);
        assertThat(browser.find(".first .rule p").isDisplayed()).isFalse();

        browser.press(Keys.TAB);
        browser.press(Keys.ENTER);

        assertThat(browser.find(".first .rule p").getText()).contains("PingReq");
    }

    @Test
    void theArrowKeysChooseAStepAndShowWhatItChanged() {
        browser.open(report);
        browser.run("arguments[0].focus()", browser.find(".first .step"));

        browser.all(".first .step").forEach(step -> browser.press(Keys.ARROW_DOWN));

        assertThat(browser.find(".first .chosen").getText())
                .containsOnlyOnce("After call")
                .containsPattern("node4\\s+SUSPECT@0\\s+before: ALIVE@0");
    }

    @Test
    void aBrokenGuaranteeHasAChartAndThoseThatHoldShareALine() {
        browser.open(report);

        assertThat(browser.find(".beliefs").getText())
                .contains("node1", "ALIVE@5", "SUSPECT", "found broken at")
                .doesNotContain("incarnation=");
        assertThat(browser.find("#guarantees-that-hold").getText()).matches("\\d of 6 holds?");
    }

    @Test
    void eachStateIsWrittenAsInTheDiagramsEvenBeforeAMembersFirstCall() {
        assertThat(report)
                .content()
                .contains("before: <span class=\"quoted\">ALIVE@0")
                .doesNotContain("incarnation=");
    }

    @Test
    void eachFailedCheckOpensByMouse() {
        browser.open(report);
        browser.all(".items > li > details:not([open]) > summary").forEach(WebElement::click);
        browser.all(".folded > details:not([open]) > summary").forEach(WebElement::click);
        List<WebElement> checks = browser.all(".items .folded > details, .answer > .first");

        assertThat(checks).hasSize(9);
        for (WebElement check : checks) {
            assertThat(check.getText())
                    .containsPattern(
                            "(?s)(FAILED|CRASHED).*rule [A-Z]\\d.*found.*Hint.*Run it again\ngrading/kit replay \\S+ mutant:");
        }
        assertThat(browser.all(".items svg.wide .step")).isNotEmpty().allMatch(WebElement::isDisplayed);
        assertThat(browser.find(".first").getText()).contains("Essential: the task scores 0");
    }

    @Test
    void eachFailedCheckOpensByKeyboard() {
        browser.open(report);

        WebElement summary = browser.find("#item-suspicion_timeout > summary");
        browser.run("arguments[0].focus()", summary);
        browser.press(Keys.ENTER);
        assertThat(browser.find("#item-suspicion_timeout").getDomProperty("open"))
                .isEqualTo("true");
        browser.press(Keys.SPACE);
        assertThat(browser.find("#item-suspicion_timeout").getDomProperty("open"))
                .isEqualTo("false");
    }

    @Test
    void aMessageIsToldInFullToThosePointingAndToThoseTabbing() {
        browser.open(report);
        WebElement scroll = browser.find(".first .scroll");
        WebElement told = browser.find(".first .told");
        browser.run("arguments[0].focus()", scroll);
        browser.press(Keys.TAB);

        assertThat(told.getText()).startsWith("0 ms, node2 to node1, Sync: node2..node6 ALIVE@0\n~ ");
        browser.run("document.activeElement.blur()");
        browser.point(".first .step:nth-of-type(4) .label");
        assertThat(told.getText()).startsWith("0 ms, node1 to node6, node5, Gossip: ");
    }

    @Test
    void theReplayCommandIsCopied() {
        browser.open(report);
        browser.find(".first [data-copy]").click();

        assertThat(browser.find(".first [data-copy]").getText()).isEqualTo("Copied");
        assertThat((String) browser.run("return getSelection().toString()"))
                .startsWith("grading/kit replay indirect_probe.")
                .endsWith(" mutant:no-indirect-probe");
    }

    @Test
    void paperShowsAllThatIsFolded() {
        browser.open(report);
        int unfolded = browser.all("details[open]").size();
        browser.run("dispatchEvent(new Event('beforeprint'))");
        assertThat(browser.all("details:not([open])")).isEmpty();
        browser.run("dispatchEvent(new Event('afterprint'))");
        assertThat(browser.all("details[open]")).hasSize(unfolded);
    }

    @Test
    void asksNothingOfAnyNetworkAndComplainsOfNothing() {
        browser.open(report);
        browser.unfold();

        assertThat(browser.requests()).containsExactly(report.toUri().toString());
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void isAccessibleInLightAndInDark() {
        for (String scheme : List.of("light", "dark")) {
            browser.open(report, 1_280, scheme);
            browser.unfold();
            assertThat(browser.violations()).as(scheme).isEmpty();
        }
    }

    @Test
    void neverScrollsSideways() {
        for (int width : List.of(360, 768, 1_600)) {
            browser.open(report, width, "light");
            browser.unfold();
            assertThat(browser.sidewaysScroll()).as(width + " px").isZero();
        }
    }

    @Test
    void whatASubmissionSaysIsTextAndNothingElse() throws IOException {
        browser.open(page(Reports.graded(HOSTILE)), 360, "light");
        browser.unfold();

        assertThat(browser.find("body").getText()).contains("<script>hostile()</script><!-- hostile");
        assertThat(browser.all("body script")).hasSize(1);
        assertThat(browser.all("img, iframe, [onclick], [onerror], a:not([href^='#'])"))
                .isEmpty();
        assertThat(browser.find("#score").getText()).isEqualTo("13.2");
        assertThat(browser.sidewaysScroll()).isZero();
        assertThat(browser.violations()).isEmpty();
        assertThat(browser.requests()).hasSize(1);
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void withoutAGradeItSaysWhy() throws IOException {
        for (Verdict verdict :
                List.of(Verdict.NOT_COMPILED, Verdict.NOT_FOUND, Verdict.FORBIDDEN, Verdict.GRADER_ERROR)) {
            browser.open(page(Reports.ungraded(verdict, "a reason <b>")), 360, "dark");

            assertThat(browser.find("main").getText().toLowerCase(Locale.ROOT))
                    .as(verdict.name())
                    .contains(verdict == Verdict.GRADER_ERROR ? "not your fault" : "not graded: ", "a reason <b>");
            assertThat(browser.find("main").getText()).contains(verdict.hasScore() ? "score 0.0 of 10" : "no score");
            assertThat(browser.all(".items")).isEmpty();
            assertThat(browser.violations()).isEmpty();
            assertThat(browser.sidewaysScroll()).isZero();
        }
    }

    private static Path page(GradeReport grade) throws IOException {
        return Files.writeString(
                folder.resolve("page.html"),
                new ReportPage(grade, ReplayCommands.inHandout(HOSTILE), 3, new Feedback(List.of())).html());
    }
}
