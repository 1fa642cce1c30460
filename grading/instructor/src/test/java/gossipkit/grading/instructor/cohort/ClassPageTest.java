package gossipkit.grading.instructor.cohort;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.diagram.Diagrams;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Messages;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.gradebook.TestCourse;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.mutation.fixtures.Browser;
import gossipkit.grading.report.platform.Reports;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** {@code class.html} in a real browser. */
@Tag("ci")
class ClassPageTest {

    private static final int BYTES_MAX = 5_000_000;
    private static final List<String> HOSTILE_NAMES = List.of(
            "<script>hostile()</script>",
            "\"><img src=x onerror='hostile()'>",
            "' onclick='hostile()",
            "\u001b[31mred\u001b[0m",
            "left \u202Eright\u202C",
            "</td></table></style></script>",
            "z".repeat(300),
            "\u05D0\u05D1");

    @TempDir
    static Path folder;

    private static Browser browser;
    private static Path ofFour;

    @BeforeAll
    static void write() throws IOException {
        browser = Browser.start();
        ofFour = page(
                "four",
                new Classes()
                        .with("alice", Swim.item("leave"))
                        .withBonus("bob", Swim.item("auto_tune"))
                        .with(
                                "carol",
                                Swim.item("leave"),
                                Swim.item("refutation"),
                                Swim.item("ping_ack"),
                                Swim.item("bootstrap"))
                        .with("dan", Verdict.NOT_COMPILED));
    }

    @AfterAll
    static void quit() {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void theHistogramShowsWhereTheScoresLie() {
        browser.open(ofFour);

        assertThat(browser.find("[aria-labelledby=scores] .figures").getText()).contains("graded\n3", "median\n95.00");
        assertThat(browser.all("[aria-labelledby=scores] .histogram li")).hasSize(11);
        assertThat(browser.all("[aria-labelledby=scores] .histogram .column > span"))
                .extracting(column -> column.getSize().height > 100)
                .containsExactly(false, false, false, false, false, false, true, false, false, true, true);
    }

    @Test
    void anAnonymousRowStillSaysWhyThereIsNoGrade() throws IOException {
        browser.open(
                page("ungraded", new Classes().with("dan", Verdict.NOT_COMPILED).anonymous()));

        assertThat(browser.find(".remark").getText()).isEqualTo("not graded: it does not compile");
    }

    @Test
    @Tag("weekly")
    void theClassOfARealBatchCanBeClickedThrough() throws IOException {
        Path submissions = Files.createDirectory(folder.resolve("homework"));
        Path idle = Checkout.path("mutants/trivial/versions/do-nothing/VersionedRegister.java");
        Files.copy(idle, submissions.resolve("<i>alice.java"));
        Files.writeString(submissions.resolve("bob.java"), "class {");
        assertThat(Kit.commandLine(Equipment.ofKit())
                        .setOut(new PrintWriter(Writer.nullWriter()))
                        .execute("batch", submissions.toString(), "--lab=versions", "--no-mutants", "--isolation=none"))
                .isZero();
        Path page = folder.resolve("homework-grades/class.html");

        browser.open(page);

        assertThat(browser.requests()).containsExactly(page.toUri().toString());
        assertThat(browser.consoleErrors()).isEmpty();
        assertThat(browser.find("[aria-labelledby=scores] .figures").getText()).contains("graded\n1");
        assertThat(browser.find("#mark-count").getText()).isEqualTo("2");
        assertThat(names()).containsExactly("bob.java", "<i>alice.java");
        browser.find(".learners tbody tr:last-child a").click();
        assertThat(browser.find("h1").getText()).isEqualTo("<i>alice.java");
    }

    @Test
    void beginsWithTheMarks() {
        browser.open(ofFour);

        assertThat(browser.all("h2"))
                .extracting(WebElement::getText)
                .startsWith("Final marks, out of 100", "4 learners", "Notices", "Scores of the checks");
        assertThat(browser.find(".notices").getText())
                .isEqualTo("dan\nit does not compile: nothing in dan (rule 21)\nmark given 0.0");
    }

    @Test
    void aCommentIsSavedAsBatchReadsIt() throws IOException {
        String comment = "Say \"goodbye\", then go;\nsee L1";
        browser.open(page("saved", pair("ada", "bob")));

        browser.find(".shared textarea").sendKeys(comment);

        assertThat(saved()).isEqualTo(Map.of(browser.find(".shared .mono").getText(), comment));
    }

    @Test
    void typedTextSurvivesAReloadAndIsSavedWithTheEarlierComments() throws IOException {
        browser.open(page("reloaded", pair("ada", "bob").commented(Map.of("G3", "Send more"))));
        browser.unfold();
        field("leave.check").sendKeys("<b>Say goodbye");

        browser.reload();

        assertThat(browser.find("#other-checks .draft").getText()).isEqualTo("This change is not in the reports yet.");
        assertThat(saved()).isEqualTo(Map.of("G3", "Send more", "leave.check", "<b>Say goodbye"));
        assertThat(browser.violations()).isEmpty();
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void aDraftShowsTheCommentThatItWouldReplace() throws IOException {
        browser.open(page("replaced", pair("ada", "bob")));
        browser.unfold();
        field("leave.check").sendKeys("Mine");

        browser.open(page("replaced", pair("ada", "bob").commented(Map.of("leave.check", "A colleague's"))));

        assertThat(browser.find(".draft").getText()).endsWith("They have: A colleague's");
        assertThat(saved()).isEqualTo(Map.of("leave.check", "Mine"));
    }

    @Test
    void aDraftOutlastsABatchThatReadsAnEarlierFile() throws IOException {
        browser.open(page("edited", pair("ada", "bob")));
        browser.unfold();
        field("leave.check").sendKeys("First");
        Map<String, String> firstFile = saved();
        field("leave.check").sendKeys(" and second");
        saved();

        browser.open(page("edited", pair("ada", "bob").commented(firstFile)));

        assertThat(saved()).isEqualTo(Map.of("leave.check", "First and second"));
    }

    @Test
    void aDraftOutlastsItsGroupAndALateSubmission() throws IOException {
        browser.open(page("regraded", pair("ada", "bob")));
        browser.unfold();
        field("leave.check").sendKeys("Say goodbye");

        Classes later = new Classes().with("ada", Swim.item("leave")).withSource("bob", "class Mended {}");
        browser.open(page("regraded", later.with("eve")));

        assertThat(field("leave.check").isDisplayed()).isTrue();
        assertThat(saved()).isEqualTo(Map.of("leave.check", "Say goodbye"));
    }

    @Test
    void aDraftStaysWithItsFolderAndItsLabWhoeverHandsIn() throws IOException {
        browser.open(page("this-year", pair("ada", "bob").anonymous()));
        browser.unfold();
        field("leave.check").sendKeys("Say goodbye");

        browser.open(page("elsewhere", pair("ada", "bob").anonymous()));
        assertThat(saved()).isEmpty();
        Path sameFolder = page("this-year", pair("eve", "max").anonymous());
        String text = Files.readString(sameFolder);
        browser.open(Files.writeString(sameFolder, text.replace("data-lab=\"swim\"", "data-lab=\"rumour\"")));
        assertThat(saved()).isEmpty();
        browser.open(Files.writeString(sameFolder, text));
        assertThat(saved()).containsOnlyKeys("leave.check");
    }

    @Test
    void aCommentThatReportsShowOtherwiseIsSavedOnceABatchHasReadIt() throws IOException {
        String typed = "- use\ta tab, a soft\u00adhyphen\n::and a command\u200b\n";
        browser.open(page("tab", pair("ada", "bob")));
        browser.unfold();
        browser.run(
                "arguments[0].value = arguments[1]; arguments[0].dispatchEvent(new Event('input', {bubbles: true}))",
                field("leave.check"),
                typed);
        assertThat(browser.all(".draft:not(:empty)")).hasSize(1);
        Map<String, String> file = saved();
        assertThat(folder.resolve("comments.csv")).content().contains(",\" - use\ta tab");

        browser.open(page("tab", pair("ada", "bob").commented(file)));

        assertThat(browser.all(".draft")).isEmpty();
        assertThat(saved()).isEqualTo(file);
    }

    @Test
    void theMembersOfATeamShareTheCommentOnTheirSubmission() throws IOException {
        TestCourse course = new TestCourse(folder, "Name,Team\nEmmy,owls\nKurt,owls\n").handIn("owls");
        course.graded();
        ClassReport report =
                new Classes().with("owls").report(course.book().export().sheet());
        browser.open(Files.writeString(folder.resolve("team.html"), ClassPage.of(report)));
        browser.unfold();

        field("submission: owls").sendKeys("Well done");

        assertThat(browser.all("textarea"))
                .map(field -> field.getDomProperty("value"))
                .containsExactly("Well done", "Well done");
        assertThat(saved()).isEqualTo(Map.of("submission: owls", "Well done"));
    }

    @Test
    void anAnonymousPageShowsNoCommentOrDraftOnASubmission() throws IOException {
        Map<String, String> said = Map.of("submission: eve", "Dear Eve");
        browser.open(page("unnamed", pair("eve", "max").commented(said)));
        browser.unfold();
        field("submission: max").sendKeys("Dear Max");

        browser.open(page("unnamed", pair("eve", "max").commented(said).anonymous()));

        assertThat(browser.find("main").getDomProperty("outerHTML")).doesNotContainPattern("(?i)\\b(eve|max)\\b");
        assertThat(saved()).isEmpty();
    }

    @Test
    void filtersByNameAndResult() throws IOException {
        Classes all = pair("Zo\u00eb van Dijk", "Zoe Li").with("Ada").with("Zoe Wu", Verdict.NOT_COMPILED);
        browser.open(page("filtered", all));

        browser.find("#filter-name").sendKeys("zoe");
        assertThat(names()).containsExactly("Zoe Li", "Zo\u00eb van Dijk", "Zoe Wu");
        browser.find(".choices [value='passed']").click();
        assertThat(names()).containsExactly("Zoe Li", "Zo\u00eb van Dijk");
        browser.find("#filter-name").sendKeys(" dijk");
        assertThat(names()).containsExactly("Zo\u00eb van Dijk");
        assertThat(browser.find("#filter-count").getText()).isEqualTo("1 of 4 rows shown");
    }

    @Test
    void theFinalMarkStandsBesideTheScoreAndSorts() throws IOException {
        TestCourse course = new TestCourse(folder, "Name\nEmmy\nKurt\n").handIn("emmy", "kurt");
        course.late("Kurt,2").graded();
        ClassReport report = new Classes()
                .with("emmy")
                .with("kurt")
                .report(course.book().export().sheet());
        browser.open(Files.writeString(folder.resolve("late.html"), ClassPage.of(report)));

        browser.all(".sortable thead button").get(1).click();

        assertThat(browser.find("[aria-sort]").getText()).isEqualTo("Mark out of 100");
        assertThat(browser.all(".sortable td.mark")).map(WebElement::getText).containsExactly("67.5", "87.5");
    }

    @Test
    void manyNoticesDoNotPushTheTableDown() throws IOException {
        Classes all = new Classes();
        for (int i = 0; i < 40; i++) {
            all.with("learner " + i, Verdict.NOT_COMPILED);
        }
        browser.open(page("many", all));

        assertThat(browser.find("#notices-ZERO summary").getText()).isEqualTo("The mark is 0 (40)");
        assertThat(browser.find("table.learners").getLocation().y).isLessThan(700);
    }

    @Test
    void sortsByMouse() {
        browser.open(ofFour);
        WebElement score = browser.all(".sortable thead button").get(4);
        score.click();
        assertThat(names()).containsExactly("dan", "carol", "alice", "bob");
        score.click();
        assertThat(names()).containsExactly("bob", "alice", "carol", "dan");
        assertThat(browser.find("[aria-sort]").getText()).isEqualTo("Score");
        assertThat(browser.find("[aria-sort]").getDomAttribute("aria-sort")).isEqualTo("descending");
    }

    @Test
    void sortsByKeyboard() {
        browser.open(ofFour);
        browser.run("document.querySelector('[aria-label=\"Table of learners\"]').focus()");
        browser.press(Keys.TAB);
        browser.press(Keys.ENTER);
        assertThat(names()).containsExactly("dan", "carol", "bob", "alice");
        browser.press(Keys.TAB);
        browser.press(Keys.SPACE);
        assertThat(names()).containsExactly("dan", "carol", "alice", "bob");
    }

    @Test
    void aRuleOpensToItsSmallestExample() {
        browser.open(ofFour);
        browser.find(".rules summary").click();

        assertThat(browser.find(".rules details[open]").getText())
                .contains("leave.check", "expected: one thing", "found: another", "node1");
    }

    @Test
    void theFailedChecksOfARowOpenToTheMutantsThatFailThemToo() {
        browser.open(ofFour);
        browser.find(".work summary").click();

        assertThat(browser.find(".work details").getText())
                .contains("leave.check", "forgets-leave, also-forgets-leave");
    }

    @Test
    void asksNothingOfAnyNetworkAndComplainsOfNothing() {
        browser.open(ofFour);
        browser.unfold();

        assertThat(browser.requests()).containsExactly(ofFour.toUri().toString());
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void isAccessibleInLightAndInDark() {
        for (String scheme : List.of("light", "dark")) {
            browser.open(ofFour, 1_280, scheme);
            browser.unfold();
            assertThat(browser.violations()).as(scheme).isEmpty();
        }
    }

    @Test
    void neverScrollsSideways() {
        for (int width : List.of(360, 768, 1_600)) {
            browser.open(ofFour, width, "light");
            browser.unfold();
            assertThat(browser.sidewaysScroll()).as(width + " px").isZero();
        }
    }

    @Test
    void namesAndWhatSubmissionsSayAreTextAndNothingElse() throws IOException {
        Classes hostile = new Classes();
        for (String name : HOSTILE_NAMES) {
            GradeReport report = Classes.graded(
                    Outcome.FAILED,
                    check -> Messages.found(Reports.HOSTILE),
                    Diagrams.saying(Reports.HOSTILE),
                    Swim.item("leave"));
            hostile.with(name, report, "class A {}");
        }
        browser.open(page("hostile", hostile), 360, "light");
        browser.unfold();

        assertThat(names())
                .contains(
                        "<script>hostile()</script>", "?[31mred?[0m", "left ?right?", "</td></table></style></script>");
        assertThat(browser.all("body script")).hasSize(1);
        assertThat(
                        browser.all(
                                "img, iframe, [onclick], [onerror], a:not([href^='reports/folder%20of'], nav [href^='#'], #save-comments)"))
                .isEmpty();
        assertThat(browser.sidewaysScroll()).isZero();
        assertThat(browser.violations()).isEmpty();
        assertThat(browser.requests()).hasSize(1);
        assertThat(browser.consoleErrors()).isEmpty();
    }

    /** Nobody passes any of two hundred checks, which are more than the kit has. */
    @Test
    @Tag("weekly")
    void aClassOfTwoHundredFitsIntoFiveMegabytes() {
        GradeReport nothingPasses = Classes.graded(
                Outcome.FAILED,
                check -> Messages.found("x".repeat(2_000)),
                Diagrams.saying("x".repeat(500)),
                Swim.LAB.exercise().items().toArray(Item[]::new));
        Classes large = new Classes();
        for (int i = 0; i < 200; i++) {
            large.with("a name that is as long as names are " + i, Classes.often(nothingPasses, 20), "class A {}");
        }

        String text = ClassPage.of(large.report());

        assertThat(text.getBytes(StandardCharsets.UTF_8).length).isBetween(1_000_000, BYTES_MAX);
    }

    /** Two who fail the same two checks. */
    private static Classes pair(String one, String other) {
        Item[] failed = {Swim.item("refutation"), Swim.item("leave")};
        return new Classes().with(one, failed).with(other, failed);
    }

    private static WebElement field(String check) {
        return browser.find("textarea[data-check='" + check + "']");
    }

    /** Presses the link that saves the comments, and reads its file as a batch does. */
    private static Map<String, String> saved() throws IOException {
        browser.run("addEventListener('click', event => event.preventDefault(), {once: true})");
        WebElement link = browser.find("#save-comments");
        link.click();
        String text =
                URI.create(link.getDomAttribute("href")).getSchemeSpecificPart().split(",", 2)[1];
        Table table =
                Table.read(Files.writeString(folder.resolve("comments.csv"), text), Comments.LAYOUT, warning -> {});
        return Comments.of(table, SharedMistake.possibleKeys(Swim.LAB, List.of("leave.check")))
                .byKey();
    }

    private static List<String> names() {
        return browser.all(".learners .name").stream()
                .filter(WebElement::isDisplayed)
                .map(WebElement::getText)
                .toList();
    }

    private static Path page(String name, Classes classes) throws IOException {
        return Files.writeString(folder.resolve(name + ".html"), ClassPage.of(classes.report()));
    }
}
