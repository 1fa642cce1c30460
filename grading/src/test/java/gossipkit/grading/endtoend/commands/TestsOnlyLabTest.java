package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lab in which learners write only tests, from the import to the marks. */
@Tag("ci")
class TestsOnlyLabTest {
    private static final String FARE =
            "package bus;\nclass Fare {\nstatic int cents(int age) {\nreturn age < 12 ? 50 : 100;\n}\n}\n";
    private static final String STRONG = "assert Fare.cents(11) == 50 && Fare.cents(12) == 100;";
    private static final String WEAK = "assert Fare.cents(3) == 50;";
    private static final String SURVIVOR =
            "Fare.java:4: `return age < 12 ? 50 : 100;` becomes `return age <= 12 ? 50 : 100;`";
    private static final String MARKER = "Zebra";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeExercise() throws IOException {
        Programs.requireSandbox();
        write("course/course.yaml", "");
        write("in/Fare.java", FARE);
        writeTest("in", MARKER + "Test", STRONG + " String note = \"" + MARKER + " crossing\";");
        writeTest("all/ben", "MyTest", WEAK);
    }

    @Test
    @Tag("weekly")
    void neitherTheStartersTestsNorTestsWithoutAssertionsEarnPoints() throws Exception {
        String table = FARE.replace("age < 12 ? 50 : 100", "new int[] {50, 100}[age / 12]");
        write("in/Fare.java", table);
        write("begun/Fare.java", table);
        for (String place : List.of("begun", "all/ada", "all/cem")) {
            writeTest(place, "ExampleTest", "assert Fare.cents(0) == 50;");
        }
        writeTest("all/cem", "MyTest", "Fare.cents(3);");

        write("course/course.yaml", "labs: {fare: {passMark: 50}}");
        kit(0, "lab import fare in --tests-only --starter begun");
        kit(0, "batch all --jobs 1");

        assertThat(folder.resolve("all-grades/grades.csv")).content().contains("ada,0.0", "ben,100.0", "cem,0.0");
        assertThat(folder.resolve("all-grades/reports/cem/tests.txt")).content().contains("has an assertion");
    }

    @Test
    @Tag("weekly")
    void aHandoutWithTwoSuchLabsAsksWhichOneIsMeant() throws Exception {
        Programs.require("git");
        kit(0, "lab import fare in --tests-only");
        kit(0, "lab import toll in --tests-only");
        kit(0, "handout handout --lab fare --lab toll");
        WorkingFolder ben = new WorkingFolder(folder.resolve("handout"));
        writeTest("handout/labs/toll/src/test/java/bus", "MyTest", WEAK);

        assertThat(ben.run(2, List.of("bash", "grading/kit", "survivors"))).contains("[fare, toll]");
        assertThat(ben.run(0, List.of("bash", "grading/kit", "survivors", "toll")))
                .contains(SURVIVOR);
        assertThat(ben.run(2, List.of("bash", "grading/kit", "simulate")))
                .contains("no clusters")
                .doesNotContain("choose");
    }

    @Test
    void aSolutionThatDiffersFromTheStarterIsNotHandedOut() throws Exception {
        write("begun/Fare.java", FARE.replace("50", "0"));
        assertThat(kit(2, "lab import fare in --tests-only --starter begun")).contains("differs from the starter");
    }

    @Test
    @Tag("weekly")
    void theLabGoesTheWholeWay() throws Exception {
        Programs.require("git");
        write("begun/src/main/java/bus/Fare.java", FARE);
        kit(0, "lab import fare in --tests-only --starter begun");
        Path card = folder.resolve("course/labs/fare/lab.yaml");
        assertThat(card).content().contains("points: 100");
        Files.writeString(card, Files.readString(card).replace("points: 100", "points: 20"));
        assertThat(kit(0, "verify --quick --lab fare")).contains("your tests get 100");
        kit(0, "handout handout --lab fare");
        solveHandout();
        markCohort();
        for (String command : List.of("grade", "pack --lab")) {
            assertThat(kit(2, command + " fare")).contains("learners write only tests");
        }
        kit(0, "report --lab fare --out report");
        write("in/Fare.java", FARE.replaceAll("\\bage", "years"));
        kit(0, "lab import fare in --update");
        kit(0, "handout handout --update");
        assertThat(new WorkingFolder(folder).git("-C handout grep years -- src"))
                .contains("years < 12");
    }

    private void solveHandout() throws Exception {
        new WorkingFolder(folder).git("clone handout ben");
        WorkingFolder ben = new WorkingFolder(folder.resolve("ben"));
        writeTest("ben/src/test/java/bus", "MyTest", WEAK);
        assertThat(ben.run(0, List.of("bash", "grading/kit", "survivors"))).contains(SURVIVOR, "2 of 3");
        assertThat(ben.run(0, List.of("mvn", "-B", "test"))).contains("Tests run: 1, Failures: 0");
    }

    private void markCohort() throws Exception {
        writeTest("all/ada", "MyTest", STRONG);
        writeTest("all/cem", "MyTest", "Fare.cents(12);");
        write("late.csv", "name,days\nada,1\n");
        kit(0, "batch all --jobs 1 --late late.csv");
        assertThat(folder.resolve("all-grades/grades.csv")).content().contains("ada,100.0", "ben,66.", "cem,0.0");
        assertThat(folder.resolve("all-grades/reports/ben/tests.txt"))
                .content()
                .contains(SURVIVOR + ": survives")
                .doesNotContainIgnoringCase(MARKER);
        assertThat(folder.resolve("all-grades/reports/ben/tests.html"))
                .content()
                .contains("Fare.java:4");
        assertThat(folder.resolve("all-grades/reports/ada/tests.txt")).content().contains("final mark: 90.0");
    }

    private String kit(int exitCode, String line) throws Exception {
        return new WorkingFolder(folder).kit(exitCode, line + " --course course");
    }

    private void writeTest(String place, String name, String body) throws IOException {
        write(
                place + "/" + name + ".java",
                "package bus; class " + name + " { @org.junit.jupiter.api.Test void pays() { " + body + " } }");
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }
}
