package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("weekly")
class LabNamesTest {
    private static final String CODE = "class Queens { int %s(int size) { return size * 2; } }";
    private static final String TEST =
            "class QueensTest { @org.junit.jupiter.api.Test void works() { assert new Queens().%s(3) == 6; } }";

    @TempDir
    private Path folder;

    @Test
    void labsWithDigitsAndHyphensHaveTheirOwnSettingsChecksMutantsAndHandout() throws Exception {
        SampleExercise files = new SampleExercise(folder)
                .with("course/course.yaml", "")
                .with("a/Queens.java", CODE.formatted("queensLeft"))
                .with("a/QueensTest.java", TEST.formatted("queensLeft"))
                .with("exercise/Queens.java", CODE.formatted("left"))
                .with("exercise/QueensTest.java", TEST.formatted("left"));
        new LabImport(new CourseFolder(folder.resolve("course")), "8", alone -> 0, what -> {})
                .from(folder.resolve("a"), SampleExercise.DEFAULTS);
        files.with("course/course.yaml", "labs: {8: {passMark: 70}, 8-queens: {passMark: 40}}")
                .with("course/checks/8-queens/MoreChecks.java", """
                        package gossipkit.tests._8_queens.hidden;
                        @gossipkit.tests.Checks("queens") class MoreChecks {
                            @org.junit.jupiter.api.Test void large() { assert new Queens().left(50) == 100; }
                        }""")
                .with(
                        "ada/Queens.java",
                        "package gossipkit.exercise._8_queens; class Queens { int left(int size) { return 6; } }");

        assertThat(kit("lab", "import", "8-queens", "exercise"))
                .as("a lab that the course already names")
                .containsPattern("queens.large +50.0 +hidden");
        assertThat(kit("grade", at("ada"), "--lab", "8-queens")).contains("passed: 50.0 of 100");
        assertThat(kit("grade", "exercise", "--lab", "8-queens"))
                .as("a project called exercise, in place of the starter")
                .contains("grading the folder", "passed: 100.0 of 100");
        assertThat(folder.resolve("course/labs/8/mutants/8-queens-left-operator-1.diff"))
                .exists();
        assertThat(folder.resolve("course/labs/8-queens/mutants/8-queens-left-operator-2.diff"))
                .exists();

        kit("handout", at("handout"), "--lab", "8", "--lab", "8-queens");
        assertThat(Files.readString(folder.resolve("handout/labs/8-queens/pom.xml")))
                .contains("8-queens");
    }

    private String at(String path) {
        return folder.resolve(path).toString();
    }

    private String kit(String... arguments) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(arguments));
        line.addAll(List.of("--course", at("course")));
        Process kit = new ProcessBuilder(KitProcess.command(List.of(), line))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String printed = new String(kit.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(kit.waitFor()).as(printed).isZero();
        return printed;
    }
}
