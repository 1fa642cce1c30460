package gossipkit.grading.endtoend.pages;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.mutation.fixtures.Browser;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The legends of each lab's simulation, in a real browser. */
@Tag("ci")
class LegendPageTest {

    private static Browser browser;

    @BeforeAll
    static void start() {
        browser = Browser.start();
    }

    @AfterAll
    static void quit() {
        if (browser != null) {
            browser.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"solution:rumour", "solution:swim", "solution:broadcast", "solution:quorum --liars 1"})
    void eachSignHasAShapeOfItsOwnThatALegendExplains(String subject, @TempDir Path folder) {
        Path page = folder.resolve("run.html");
        String run = "simulate " + subject + " --nodes 4 --for 5s --html";
        KitRun.of(Stream.concat(Stream.of(run.split(" ")), Stream.of(page)).toArray())
                .ending(0);

        browser.open(page, "", 1_280, "light");
        assertThat(shapes("#legend-members")).hasSizeGreaterThan(1).doesNotHaveDuplicates();
        assertThat(shapes("#legend-messages")).hasSizeGreaterThan(1).doesNotHaveDuplicates();

        browser.open(page, "#t=4&member=node2", 1_280, "light");
        List<String> explained = shapes(".legend:not([hidden])");
        assertThat(shapes("#view")).isNotEmpty().doesNotHaveDuplicates().isSubsetOf(explained);
        assertThat(browser.consoleErrors()).isEmpty();
    }

    /** A sign's colour is a class of its element, so the content is the shape alone. */
    private static List<String> shapes(String list) {
        return browser.all(list + " b:not(:empty)").stream()
                .map(sign -> sign.getDomProperty("innerHTML"))
                .toList();
    }
}
