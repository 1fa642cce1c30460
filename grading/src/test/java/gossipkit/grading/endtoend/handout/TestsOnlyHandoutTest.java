package gossipkit.grading.endtoend.handout;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A learner's clone with two imported labs. In {@code lift} they write tests, and in {@code rent} code. */
@Tag("weekly")
class TestsOnlyHandoutTest {

    private static final String LIFT =
            "package house;\nclass Lift {\nstatic int floor(int kg) {\nreturn kg < 600 ? 3 : 1;\n}\n}\n";
    private static final String RENT = "package house; class Rent { static int of(int rooms) { return 4 * rooms; } }";
    private static final String COMPLETE = "assert Lift.floor(599) == 3 && Lift.floor(600) == 1;";
    private static final String TESTS = "labs/lift/src/test/java/house/";

    @TempDir
    private static Path teacher;

    @TempDir
    private Path clone;

    @BeforeAll
    static void handOut() throws Exception {
        Programs.requireSandbox();
        Programs.require("git");
        OutputFolder.writeFile(teacher.resolve("course/course.yaml"), "");
        OutputFolder.writeFile(teacher.resolve("lift/Lift.java"), LIFT);
        writeTest(teacher.resolve("lift"), "LoadTest", COMPLETE);
        OutputFolder.writeFile(teacher.resolve("rent/Rent.java"), RENT);
        writeTest(teacher.resolve("rent"), "RentTest", "assert Rent.of(2) == 8;");
        for (String command :
                List.of("lab import lift lift --tests-only", "lab import rent rent", "handout out --lab lift,rent")) {
            new WorkingFolder(teacher).kit(0, command + " --course course");
        }
    }

    @BeforeEach
    void cloneHandout() throws Exception {
        new WorkingFolder(clone)
                .run(0, List.of("git", "clone", teacher.resolve("out").toString(), "."));
    }

    @Test
    void workOnTheOtherLabBeginsNoTestsAndTheirFolderIsNamed() throws Exception {
        writeTest(clone.resolve("labs/rent/src/test/java/house"), "RentTest", "assert Rent.of(3) == 12;");
        writeTest(clone.resolve("labs/rent/src/test/java/house"), "MyTest", "assert Rent.of(1) == 4;");
        OutputFolder.writeFile(clone.resolve("labs/lift/src/main/java/house/Rent.java"), RENT);

        assertThat(kit(0, "labs --begun")).isEqualToIgnoringWhitespace("rent");
        assertThat(kit(3, "grade lift"))
                .contains("no tests of the lab lift", TESTS)
                .doesNotContain("Rent");
        assertThat(clone.resolve(TESTS)).isDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"src/test/java/house", "labs/lift/src/main/java/house", "labs/rent/src/test/java/house"})
    void misplacedTestsBeginTheLabAndGetTheirScore(String place) throws Exception {
        writeTest(clone.resolve(place), "MyTest", COMPLETE);

        assertThat(kit(0, "labs --begun")).isEqualToIgnoringWhitespace("lift");
        assertThat(kit(0, "grade lift")).contains("score 100.0");
        assertThat(kit(0, "labs")).containsPattern("lift .* 100.0 of 100, passed");
    }

    @Test
    void replayAdvisesOnlyALabThatItAccepts() throws Exception {
        assertThat(kit(2, "replay last")).contains("first run grading/kit grade rent");
        for (String command : List.of("replay last lift", "replay lift", "replay some.check lift")) {
            assertThat(kit(2, command)).contains("learners write only tests");
        }
    }

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @DisabledOnOs(OS.WINDOWS)
    void watchGradesEachSaveAndLeavesNoFiles(@TempDir Path temporary) throws Exception {
        ProcessBuilder command = new ProcessBuilder("bash", "grading/kit", "watch", "lift");
        command.environment().put("TMPDIR", temporary.toString());
        Process watch =
                command.directory(clone.toFile()).redirectErrorStream(true).start();
        try {
            BufferedReader screen = watch.inputReader();
            assertThat(nextGrade(screen)).contains(TESTS);
            writeTest(clone.resolve(TESTS), "MyTest", "assert Lift.floor(1) == 3;");
            assertThat(nextGrade(screen)).contains("survives");
            writeTest(clone.resolve(TESTS), "MyTest", COMPLETE);
            assertThat(nextGrade(screen)).contains("score 100.0");
        } finally {
            watch.destroy();
            watch.waitFor();
        }
        assertThat(temporary).isEmptyDirectory();
    }

    private static String nextGrade(BufferedReader screen) {
        return screen.lines()
                .takeWhile(line -> !line.contains("waiting for the next save"))
                .collect(Collectors.joining("\n"));
    }

    private String kit(int exitCode, String line) throws Exception {
        return new WorkingFolder(clone).run(exitCode, List.of(("bash grading/kit " + line).split(" ")));
    }

    private static void writeTest(Path folder, String name, String body) {
        OutputFolder.writeFile(
                folder.resolve(name + ".java"),
                "package house; class " + name + " { @org.junit.jupiter.api.Test void works() { " + body + " } }");
    }
}
