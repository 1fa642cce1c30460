package gossipkit.grading.endtoend.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Platforms grade a lab in which learners write only tests. */
@Tag("weekly")
@EnabledOnOs(OS.LINUX)
class TestsOnlyPackagesTest {

    private static final String POSTAGE =
            "package post;\nclass Postage {\nstatic int cents(int grams) {\nreturn grams < 20 ? 85 : 160;\n}\n}\n";
    private static final String COMPLETE = "assert Postage.cents(19) == 85 && Postage.cents(20) == 160;";
    private static final String PARTIAL = "assert Postage.cents(3) == 85;";
    private static final String SURVIVOR =
            "Postage.java:4: `return grams < 20 ? 85 : 160;` becomes" + " `return grams <= 20 ? 85 : 160;`: survives";
    private static final String MARKER = "Okapi";
    private static final String STARTERS_TEST = "src/test/java/post/FirstTest.java";

    @TempDir
    private static Path imported;

    @TempDir
    private Path folder;

    @BeforeAll
    static void importLab() throws Exception {
        Programs.requireSandbox();
        Programs.require("git");
        BiConsumer<String, String> files = (path, text) -> OutputFolder.writeFile(imported.resolve(path), text);
        files.accept("course/course.yaml", "");
        files.accept("in/Postage.java", POSTAGE);
        files.accept("in/LimitTest.java", test("LimitTest", COMPLETE + " String note = \"" + MARKER + "\";"));
        files.accept("begun/src/main/java/post/Postage.java", POSTAGE);
        files.accept("begun/" + STARTERS_TEST, test("FirstTest", ""));
        new WorkingFolder(imported).kit(0, "lab import postage in --tests-only --starter begun --course course");
        files.accept("course/course.yaml", """
                labs:
                  postage: {deadline: 2027-03-01 12:00 UTC, passMark: 70, maxIfNotPassed: 25, late: {perDay: 10}}
                """);
    }

    @BeforeEach
    void copyTheImport() throws Exception {
        new WorkingFolder(folder).run(0, List.of("cp", "-a", imported + "/.", "."));
    }

    @Test
    void aWorkflowGradesChangedTestsAndListsTheSurvivors() throws Exception {
        kit("handout handout --lab postage");
        kit("package github --out handout");

        write("handout/src/main/java/post/Postage.java", POSTAGE.replace("85", "90"));
        assertThat(summaryOfPush(0)).contains("Nothing to grade");
        writeTest("handout/" + STARTERS_TEST, PARTIAL);
        assertThat(summaryOfPush(1)).contains("score 66.7", SURVIVOR, "below the pass mark of 70");
        writeTest("handout/UploadedTest.java", COMPLETE);
        assertThat(summaryOfPush(0)).contains("score 100.0").doesNotContain("survives");
    }

    @Test
    void aCompletedCopyOfTheStartersTestCountsInAnotherFolder() throws Exception {
        writeTest("begun/" + STARTERS_TEST, "Postage.class.getName();");
        kit("lab import postage in --update --starter begun");
        kit("handout handout --lab postage");
        kit("package github --out handout");
        writeTest("handout/FirstTest.java", COMPLETE);

        assertThat(summaryOfPush(0)).contains("score 100.0");
    }

    @Test
    void anUpdateOfTheHandoutBeginsNoTests() throws Exception {
        kit("handout handout --lab postage");
        writeTest("begun/" + STARTERS_TEST, "Postage.class.getName();");
        writeTest("begun/src/test/java/post/SecondTest.java", "");
        kit("lab import postage in --update --starter begun");
        kit("handout handout --update");
        kit("package github --out handout");

        assertThat(summaryOfPush(0)).contains("Nothing to grade");
    }

    @Test
    void gradescopeAppliesTheCoursesTermsAndTheVariants() throws Exception {
        write(
                "course/labs/postage/mutants/variants/postage/strict/Postage.java",
                POSTAGE.replace("return", "assert grams > 0; return"));
        assertThat(kit("package gradescope --lab postage --out ."))
                .contains("a timeout of 40 minutes", "grade it with kit batch")
                .doesNotContain("timeout of at least");
        new WorkingFolder(folder).run(0, List.of("unzip", "-q", "autograder.zip", "-d", "source"));

        assertThat(scoreOfUpload(COMPLETE, 2)).isEqualTo(90);
        assertThat(scoreOfUpload(PARTIAL, 1)).isEqualTo(25);
        assertThat(scoreOfUpload(COMPLETE + " Postage.cents(0);", 1)).isZero();
    }

    @Test
    void notEvenAPackageWithoutASandboxHasThePrivateTests() throws Exception {
        kit("package vpl --lab postage --out vpl");
        byte[] zip = Files.readAllBytes(folder.resolve("vpl/gossip-kit.zip"));

        assertThat(holds(zip, "grams <= 20")).isTrue();
        assertThat(holds(zip, MARKER)).isFalse();
    }

    private static boolean holds(byte[] zip, String text) throws IOException {
        for (Map.Entry<String, byte[]> entry : JarBytes.entriesOf(zip).entrySet()) {
            if (new String(entry.getValue(), StandardCharsets.ISO_8859_1).contains(text)
                    || entry.getKey().endsWith(".jar") && holds(entry.getValue(), text)) {
                return true;
            }
        }
        return false;
    }

    private String summaryOfPush(int exitCode) throws Exception {
        Object yaml = new Load(LoadSettings.builder().build())
                .loadFromString(Files.readString(folder.resolve("handout/.github/workflows/grade.yml")));
        JsonNode workflow = new ObjectMapper().valueToTree(yaml);
        write("summary.md", "");
        new WorkingFolder(folder.resolve("handout"))
                .run(
                        exitCode,
                        List.of(
                                "env",
                                "RUNNER_TEMP=../temp",
                                "GITHUB_STEP_SUMMARY=../summary.md",
                                "bash",
                                "-ec",
                                workflow.findValues("run").getLast().asString()));
        return Files.readString(folder.resolve("summary.md"));
    }

    private double scoreOfUpload(String body, int dayOfMarch) throws Exception {
        writeTest("submission/MyTest.java", body);
        write("submission_metadata.json", "{\"created_at\": \"2027-03-0" + dayOfMarch + "T11:00:00Z\"}");
        new WorkingFolder(folder).run(0, List.of("env", "AUTOGRADER_ROOT=" + folder, "source/run_autograder"));
        return new ObjectMapper()
                .readTree(folder.resolve("results/results.json").toFile())
                .get("score")
                .asDouble();
    }

    private String kit(String line) throws Exception {
        return new WorkingFolder(folder).kit(0, line + " --course course");
    }

    private void writeTest(String path, String body) {
        write(path, test(path.replaceAll(".*/|\\.java", ""), body));
    }

    private static String test(String name, String body) {
        return "package post; class " + name + " { @org.junit.jupiter.api.Test void weighs() { " + body + " } }";
    }

    private void write(String path, String text) {
        OutputFolder.writeFile(folder.resolve(path), text);
    }
}
