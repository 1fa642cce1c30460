package gossipkit.grading.endtoend.pages;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.mutation.fixtures.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebElement;

/** How the page of a simulation judges beliefs, and shows crashes and figures, in a real browser. */
@Tag("weekly")
class CrashesPageTest {

    @TempDir
    private static Path folder;

    private static Browser browser;
    private static String printed;

    @BeforeAll
    static void simulate() throws Exception {
        browser = Browser.start();
        Files.writeString(
                Files.createDirectory(folder.resolve("course")).resolve("course.yaml"), "labs: {swim: {rules: page}}");
        WorkingFolder here = new WorkingFolder(folder);
        printed = here.kit(
                0,
                "simulate solution --nodes 10 --for 45s --crash node2,node4,node7@10s --leave node9@6s"
                        + " --restart node4@35s --crash node5@44s --html crashes.html --course course");
        here.kit(
                0,
                "simulate solution --nodes 6 --for 30s --partition node6@5s..30s --crash node6@12s --html split.html");
    }

    @AfterAll
    static void quit() {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void suspectingCrashedMembersIsRight() {
        open("crashes", "#t=17&member=node1");

        assertThat(text("#view")).contains("SUSPECT 3 node2, node4, node7", "wrong 0", "out of date 0");
        assertThat(text("#right-now")).isEqualTo("100.0 %");
        assertThat(text("#curves")).contains("all suspicions 18", "false suspicions 0", "false deaths 0");
    }

    @Test
    void aBeliefThatLagsBehindACrashOrARestartIsOutOfDate() {
        open("crashes", "#t=10&member=node3");
        assertThat(text("#view")).contains("wrong 0", "out of date 3 node2, node4, node7");

        open("crashes", "#t=35&member=node3");
        assertThat(text("#view")).contains("DEAD 3 node2, node4, node7", "wrong 0", "out of date 1 node4");
    }

    @Test
    void nothingIsEverLabelledWrongInARunWithoutFalseAlarms() {
        open("crashes", "");

        assertThat(text(".figures"))
                .contains("false suspicions raised 0", "false deaths declared 0")
                .doesNotContainPattern("adopted from others [1-9]");
        assertThat(beliefsLabelledWrong()).isZero();
        assertThat(browser.run("return Math.max(...film.charts.curves.slice(1).flat())"))
                .isEqualTo(0L);
    }

    @Test
    void eachBeliefThatIsLabelledWrongIsCountedAsAFalseAlarm() {
        open("split", "");
        long counted = browser.all(".figures tbody tr").stream()
                .map(WebElement::getText)
                .filter(row -> row.matches("(?s)(false|adopted) .*"))
                .mapToLong(row -> Long.parseLong(row.replaceFirst("(?s)\\D+(\\d+).*", "$1")))
                .sum();

        assertThat(beliefsLabelledWrong()).isPositive().isEqualTo(counted);
    }

    @Test
    void aFalseSuspicionBecomesRightWhenTheMemberCrashes() {
        open("split", "#t=11.999&member=node1");
        assertThat(text("#view")).contains("SUSPECT 1 node6", "wrong 1 node6");

        open("split", "#t=12&member=node1");
        assertThat(text("#view")).contains("SUSPECT 1 node6", "wrong 0");
        assertThat(text("#crashes")).contains("node6 12.0 s +0.0 s");
    }

    @Test
    void eachStageOfACrashLeadsToTheMomentAtWhichItIsReached() {
        open("crashes", "");
        assertThat(text("#crashes tbody"))
                .matches("(node[247] 10.0 s( \\+\\d+\\.\\d s){3} ){3}node5 44.0 s( not yet){3}");
        List<WebElement> stages = browser.all("#crashes tbody tr:nth-child(3) button");

        jump(stages.get(1));
        assertThat(text("#now")).contains("now believes SUSPECT: node7");
        assertThat(holdersOfNode7("SUSPECT")).isEqualTo("0 then 1");
        jump(stages.get(2));
        assertThat(holdersOfNode7("DEAD")).isEqualTo("0 then 1");
        jump(stages.get(3));
        assertThat(holdersOfNode7("DEAD")).matches("[0-5] then 6");
    }

    @Test
    void theFiguresAreThoseOfTheTerminalInGroups() {
        open("crashes", "");

        assertThat(browser.all(".figures h3"))
                .map(WebElement::getText)
                .containsExactly("Spread of news", "Time to notice a crash", "False alarms", "Messages", "Bytes");
        String terminal = printed.replaceAll("\\s+", " ");
        assertThat(browser.all(".figures tbody tr"))
                .hasSizeGreaterThan(30)
                .allSatisfy(row -> assertThat(terminal).contains(row.getText().replaceAll("\\s+", " ")));
    }

    @Test
    void isAccessibleAndFitsAPhone() {
        for (int width : List.of(360, 1_280)) {
            browser.open(folder.resolve("crashes.html"), "#t=17&member=node1", width, "dark");
            settle();

            assertThat(browser.violations()).isEmpty();
            assertThat(browser.sidewaysScroll()).isZero();
            assertThat(browser.consoleErrors()).isEmpty();
        }
    }

    /** Visits each change of a belief, and counts those that the page labels wrong. */
    private static long beliefsLabelledWrong() {
        return (Long) browser.run("""
                const { cluster, run } = film;
                const wrong = new Set();
                for (const time of [...run.links.at, ...run.looks.at].sort((one, other) => one - other)) {
                  cluster.moveTo(time);
                  cluster.link.forEach((link, cell) => {
                    if (cluster.judge(Math.floor(cell / run.size), cell % run.size) === "WRONG") wrong.add(cell + " " + link);
                  });
                }
                return wrong.size;
                """);
    }

    /** How many believe that of node7 a millisecond before the time on the page, and at that time. */
    private static String holdersOfNode7(String belief) {
        return (String) browser.run("""
                const link = film.run.picture.links.findIndex(({ word }) => word === arguments[0]);
                return [film.time - 1, film.time].map((time) => {
                  film.cluster.moveTo(time);
                  return film.cluster.holders(6, link);
                }).join(" then ");
                """, belief);
    }

    private static void open(String page, String fragment) {
        browser.open(folder.resolve(page + ".html"), fragment, 1_280, "light");
        settle();
    }

    private static void jump(WebElement stage) {
        stage.click();
        settle();
    }

    private static void settle() {
        browser.run("return new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => done())))");
    }

    private static String text(String css) {
        return browser.run("return document.querySelector(arguments[0]).innerText", css)
                .toString()
                .replaceAll("\\s+", " ")
                .strip();
    }
}
