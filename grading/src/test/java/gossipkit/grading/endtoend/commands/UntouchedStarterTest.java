package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The starter of this lab has the task {@code odd} solved, and passes one of the two tests of {@code leap}. */
@Tag("weekly")
@EnabledOnOs(OS.LINUX)
class UntouchedStarterTest {

    private static final String YEARS = """
            package time;
            public class Years {
                static boolean isOdd(int year) { return year %% 2 != 0; }
                static boolean isLeap(int year) { return %s; }
            }
            """;
    private static final String STARTER = YEARS.formatted("false");
    private static final String SOLUTION = YEARS.formatted("year % 4 == 0");
    private static final String TEST = "@org.junit.jupiter.api.Test void %s() { assert %s; }";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeExercise() {
        write("course/course.yaml", "");
        write("in/Years.java", SOLUTION);
        write("in/OddTest.java", "package time; class OddTest { " + TEST.formatted("odd", "Years.isOdd(3)") + " }");
        write(
                "in/LeapTest.java",
                "package time; class LeapTest { " + TEST.formatted("leap", "Years.isLeap(2024)")
                        + TEST.formatted("common", "!Years.isLeap(2023)") + " }");
        write("begun/Years.java", STARTER);
    }

    private void importLab() throws Exception {
        kit(0, "lab import years in --starter begun");
        write("course/course.yaml", "labs: {years: {passMark: 60, points: {odd: 50, leap: 50}}}");
        write(
                "class/idle/Years.java",
                STARTER.replace("package time;", "// Ada's").replace("\n", "\r\n"));
        write("class/tried/Years.java", YEARS.formatted("year < 0"));
    }

    @Test
    void aBatchGivesItZeroUnlessTheCourseGradesOnlyWhatItSolves() throws Exception {
        importLab();

        String screen = kit(0, "batch class --lab years --no-mutants --jobs 1 --out grades");

        assertThat(screen)
                .contains("1 learner has only the untouched starter", "no notices")
                .doesNotContain("adjusted for");
        assertThat(folder.resolve("grades/final.csv"))
                .content()
                .contains("idle,idle,75.0,0.0,false", "tried,tried,75.0,75.0,true");
        assertThat(scoreIn("grades/reports/idle/gradescope.json")).isZero();
        assertThat(scoreIn("grades/reports/idle/report.json")).isEqualTo(75);

        write("course/course.yaml", "labs: {years: {points: {odd: 100, leap: 0}}}");
        kit(0, "batch class --lab years --no-mutants --jobs 1 --out grades");

        assertThat(folder.resolve("grades/final.csv")).content().contains("idle,idle,100.0,100.0,true");
    }

    @Test
    void aHandoutAndAPackageKnowItAndSoDoesABatchAfterAnEdit() throws Exception {
        importLab();
        WorkingFolder top = new WorkingFolder(folder);
        kit(0, "handout handout --lab years");
        kit(0, "package gradescope --lab years --out .");
        top.run(0, List.of("unzip", "-q", "autograder.zip", "-d", "source"));
        write("submission/Years.java", STARTER);

        assertThat(top.run(1, List.of("handout/grading/kit", "grade", "years")))
                .contains("score 75.0 of 100", "mark of the code: 0.0 of 100, for the untouched starter");
        assertThat(top.run(0, List.of("handout/grading/kit", "labs"))).contains("75.0 of 100, mark 0.0");
        top.run(0, List.of("env", "AUTOGRADER_ROOT=" + folder, "source/run_autograder"));
        assertThat(scoreIn("results/results.json")).isZero();

        write("begun/Years.java", YEARS.formatted("year == -1"));
        kit(0, "lab import years in --starter begun --update");
        write("class/newcomer/Years.java", YEARS.formatted("year == -1"));
        kit(0, "batch class --lab years --no-mutants --jobs 1 --out grades");

        assertThat(folder.resolve("grades/final.csv"))
                .content()
                .contains("idle,idle,75.0,0.0,false", "newcomer,newcomer,75.0,0.0,false", "tried,tried,75.0,75.0,true");
    }

    @Test
    void givenTestsInAClonesFirstCommitAreNoWorkInTime() throws Exception {
        write(
                "in/HiddenTest.java",
                "package time; class HiddenTest { " + TEST.formatted("even", "!Years.isOdd(4)") + " }");
        kit(0, "lab import tested in --starter begun");
        write("course/course.yaml", "labs: {tested: {deadline: 2020-01-01 12:00 CET, parts: {code: 80, tests: 20}}}");
        write("clones/ada/Years.java", STARTER);
        Files.copy(folder.resolve("in/LeapTest.java"), folder.resolve("clones/ada/LeapTest.java"));
        commitInAdasClone("2019-12-01T10:00:00Z");
        write("clones/ada/Years.java", SOLUTION);
        commitInAdasClone("2020-01-05T10:00:00Z");

        assertThat(kit(0, "batch clones --lab tested --no-mutants --jobs 1"))
                .contains("no mark for ada: no commit in time has any work");
    }

    private void commitInAdasClone(String time) throws Exception {
        WorkingFolder clone = new WorkingFolder(folder.resolve("clones/ada"));
        clone.git("init");
        clone.git("add .");
        clone.run(
                0,
                List.of(("env GIT_COMMITTER_DATE=" + time + " git -c user.name=ada -c user.email=ada@uni.example"
                                + " -c commit.gpgsign=false commit -m Work")
                        .split(" ")));
    }

    private double scoreIn(String file) throws IOException {
        return Json.MAPPER.readTree(folder.resolve(file).toFile()).get("score").asDouble();
    }

    private String kit(int exitCode, String line) throws Exception {
        return new WorkingFolder(folder).kit(exitCode, line + " --course course");
    }

    private void write(String path, String text) {
        OutputFolder.writeFile(folder.resolve(path), text);
    }
}
