package gossipkit.grading.endtoend.pages;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.search.Subjects;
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

/** The reports of a course with {@code rules: page} in a real browser, and the replay commands in them. */
@Tag("weekly")
class CourseReportPageTest {

    private static final String BATCH = "batch class --no-mutants --jobs 1 --isolation none --course course";
    private static final String CRASH = "[id='guarantee.every-crash-is-noticed']";
    private static final String LAUNCHER = "grading/kit ";

    @TempDir
    private static Path folder;

    private static Browser browser;
    private static WorkingFolder here;
    private static Path reports;

    @BeforeAll
    static void gradeACohort() throws Exception {
        browser = Browser.start();
        here = new WorkingFolder(folder);
        OutputFolder.writeFile(folder.resolve("course/course.yaml"), "labs: {swim: {rules: page}}");
        // The timer of a suspicion fires, and declares nobody dead.
        OutputFolder ada = new OutputFolder(folder.resolve("class/ada"));
        new Subjects()
                .find("solution")
                .files()
                .forEach((name, text) ->
                        ada.write(name, text.replace("timeout, death, out)", "timeout, due -> {}, out)")));
        here.kit(0, BATCH);
        reports = folder.resolve("class-grades/reports/ada");
    }

    @AfterAll
    static void quit() {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void theStepsOfABrokenGuaranteeShowTheCrashAndTheSuspicionThatNeverEnds() {
        open(reports);

        assertThat(browser.find("[aria-labelledby=guarantees]").getText())
                .contains("node5 crashed at least 60 s ago, but node1 believes node5 SUSPECT");
        assertThat(browser.all(CRASH + " .step title"))
                .map(step -> step.getDomProperty("textContent"))
                .anyMatch(step -> step.contains("node5: crashed"))
                .anyMatch(step -> step.contains("node1: node5: ALIVE -> SUSPECT"))
                .anyMatch(step -> step.contains("node1: handleTimer(\"suspicion-of-node5"));
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void eachKeyExplainsTheIncarnation() {
        open(reports);

        assertThat(browser.find(".beliefs .key").getText()).contains("@0 incarnation 0");
        assertThat(browser.all("figure.run"))
                .filteredOn(figure -> figure.getText().contains("ALIVE@"))
                .isNotEmpty()
                .allSatisfy(figure -> assertThat(figure.getText()).contains("@0 incarnation 0"));
    }

    @Test
    void theInstructorsCommandRepeatsTheFailureOfTheSubmission() throws Exception {
        String command = firstCommands(reports).get(1);

        assertThat(command).matches("grading/kit --course course replay \\S+ class/ada");
        assertThat(here.kit(1, command.replace(LAUNCHER, ""))).contains("  FAILED");
        for (String file : List.of("report.txt", "report.md", "junit.xml", "gradescope.json", "classroom.json")) {
            assertThat(reports.resolve(file)).content().contains(command);
        }
    }

    @Test
    void theLearnersCommandRunsInTheHandout() throws Exception {
        here.kit(0, "handout out --lab swim --course course");
        String command = firstCommands(reports).get(0);
        List<String> line = ThisJava.command();
        line.addAll(List.of("-D" + InheritedSettings.HOME + "=out", "-jar", "out/grading/jars/kit.jar"));
        line.addAll(List.of(command.replace(LAUNCHER, "").split(" ")));

        assertThat(command).matches("grading/kit replay \\S+ exercise");
        assertThat(here.run(1, line)).contains("not written yet");
    }

    @Test
    void aReportForLearnersNamesNoAbsolutePath() throws Exception {
        here.kit(0, BATCH.replace("--course course", "--course " + folder.resolve("course")) + " --out absolute");
        Path written = folder.resolve("absolute/reports/ada");

        assertThat(firstCommands(written).get(1)).startsWith("grading/kit --course COURSE replay ");
        assertThat(Files.readString(written.resolve("report.html"))).doesNotContain(folder.toString());
    }

    @Test
    void theReportOfOnesOwnGradeHasOneCommandWithTheCourse() throws Exception {
        here.kit(1, "grade mutant:no-indirect-probe --task indirect_probe --out own --course course");
        List<String> commands = firstCommands(folder.resolve("own"));

        assertThat(commands).singleElement().asString().startsWith("grading/kit --course course replay ");
        assertThat(here.kit(1, commands.get(0).replace(LAUNCHER, ""))).contains("  FAILED");
    }

    private static List<String> firstCommands(Path written) {
        open(written);
        return browser.all("[aria-labelledby=first] .command code").stream()
                .map(WebElement::getText)
                .toList();
    }

    private static void open(Path written) {
        browser.open(written.resolve("report.html"));
        browser.unfold();
    }
}
