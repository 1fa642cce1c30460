package gossipkit.grading.endtoend.handout;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.difflib.DiffUtils;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tukaani.xz.XZInputStream;

/**
 * The lab {@code ferry} has solution and tests side by side, a library, no build file, and a task with only hidden tests.
 * All that is private in it has the word "classified".
 */
@Tag("ci")
class ProjectHandoutTest {

    private static final String LAB = "course/labs/ferry/";
    private static final String HAND_OUT = "handout handout --course course ";

    @TempDir
    private Path folder;

    private WorkingFolder teacher;
    private WorkingFolder learner;

    @BeforeEach
    void writeTheCourse() throws IOException {
        Programs.require("git");
        CodeSources.write(
                CodeSources.contents(Checkout.path("grading/src/test/resources/handout/ferry"), path -> true),
                folder.resolve(LAB));
        Files.copy(
                CodeSources.of(DiffUtils.class),
                Files.createDirectory(folder.resolve(LAB + "lib")).resolve("diff.jar"));
        Files.writeString(folder.resolve("course/course.yaml"), "name: Programming 1\n");
        teacher = new WorkingFolder(folder);
        learner = new WorkingFolder(folder.resolve("ada"));
    }

    @Test
    void learnersGetTheProjectWithNothingPrivateAndAreScoredOnWhatTheyCanSee() throws Exception {
        assertThat(handOut("ferry")).contains("the starter already gets 13.3 points", "the task seniors");
        assertThat(learner.git("show HEAD:grading/README.md"))
                .contains(
                        "`./mvnw test`",
                        "| one call | 2,000,000,000 steps |",
                        "| 20 s, or 60 s on your own computer |");

        assertThat(learner.git("ls-files").lines().filter(path -> !path.matches("(grading/|\\.).*")))
                .containsExactly(
                        "README.md",
                        "mvnw",
                        "mvnw.cmd",
                        "pom.xml",
                        "src/ferry/Fare.java",
                        "src/ferry/Prices.java",
                        "task.html",
                        "tests/data/adult.txt",
                        "tests/ferry/Fares.java");
        assertThat(learner.git("grep -h . -- *.md pom.xml .devcontainer"))
                .contains("(task.html)")
                .doesNotContainIgnoringCase("gossip");
        for (String path : learner.git("ls-files").lines().toList()) {
            assertNothingPrivate(path, Files.readAllBytes(learner.path().resolve(path)));
        }
        assertThat(kit(1, "grade"))
                .contains(
                        "20.0 of 40",
                        "for the untouched starter",
                        "Who pays half?",
                        "only your instructor has its checks")
                .doesNotContain("passed over");
    }

    @Test
    @Tag("weekly")
    void mavenRunsTheVisibleTestsAndPropertiesUnderTheirOwnNames() throws Exception {
        edit(
                LAB + "project/tests/ferry/Fares.java",
                "void child()",
                "void child() { assert Fare.of(3) == 5; } @net.jqwik.api.Example void olderChild()");
        edit(LAB + "lab.yaml", "weights: {", "weights: {older-child: 1, ");
        handOut("ferry");
        solve("");

        assertThat(learner.run(0, List.of("mvn", "-B", "test"))).contains("ferry.Fares", "Tests run: 4, Failures: 0");
        assertThat(learner.git("status --porcelain")).isEmpty();
    }

    @Test
    @Tag("weekly")
    void learnersCheckTheirOwnTestsAndAWorkflowGradesTheLabOnceItIsBegun() throws Exception {
        handOut("ferry");
        assertThat(kit(0, "labs --begun")).isBlank();
        edit("ada/src/ferry/Fare.java", "Prices.FULL", "10 / (age / 40)");
        Files.writeString(
                folder.resolve("ada/tests/ferry/Mine.java"),
                "package ferry; class Mine { @org.junit.jupiter.api.Test void full() { assert Fare.of(50) == 10; } }");

        teacher.kit(0, "package gitlab --lab ferry --out handout");
        kit(0, "grade ferry --out ../report");

        assertThat(kit(0, "labs --begun")).isEqualToIgnoringWhitespace("ferry");
        assertThat(folder.resolve("report/annotations.txt")).content().contains("file=src/ferry/Fare.java,line=6");
        assertThat(kit(0, "grade-tests ferry")).contains("tests that pass: 1;");
    }

    @Test
    @Tag("weekly")
    void anUpdateReplacesAndRemovesGivenFilesButNotTheLearnersOwn() throws Exception {
        handOut("ferry");
        solve("");
        edit(LAB + "project/tests/ferry/Fares.java", "of(4)", "of(3)");
        edit(LAB + "starter/solution/src/ferry/Fare.java", "Prices.FULL", "0");
        edit(LAB + "lab.yaml", ", task.html", "");

        assertThat(update("")).containsOnlyOnce("not updated").contains("learners edit it: src/ferry/Fare.java");

        assertThat(folder.resolve("ada/task.html")).doesNotExist();
        assertThat(folder.resolve("ada/tests/ferry/Fares.java")).content().contains("of(3)");
        assertThat(kit(0, "grade")).contains("40.0 of 40");
        assertThat(update("")).contains("already up to date");
    }

    @ParameterizedTest
    @CsvSource({"ferry, rumour, ''", "rumour, ferry, labs/ferry/"})
    @Tag("weekly")
    void aProjectAndABuiltInLabShareAHandoutInEitherOrder(String first, String second, String place) throws Exception {
        handOut(first);
        update("--lab " + second);
        solve(place);

        assertThat(kit(0, "grade ferry")).contains("40.0 of 40");
        assertThat(kit(1, "grade rumour --task 1")).contains("not written yet");
        assertThat(folder.resolve("ada/LICENSE")).doesNotExist();
        assertThat(update("")).contains("already up to date");
    }

    @Test
    @Tag("weekly")
    void ifAllTestsAreHiddenTheGraderSaysOnlyThatTheCodeCompiles() throws Exception {
        edit(LAB + "lab.yaml", "tests: [tests]", "tests: []");
        edit(LAB + "lab.yaml", "private: [", "private: [tests, ");
        handOut("ferry");

        assertThat(kit(0, "grade --out ../report")).startsWith("compiles").doesNotContain("passed");
    }

    /** {@link PlantedSecretsTest} searches the package for Classroom 50. */
    @Test
    @Tag("weekly")
    void aPublicPackageHasNothingPrivate() throws Exception {
        teacher.kit(0, "package vpl --lab ferry --out bundle --course course");

        assertNothingPrivate("gossip-kit.zip", Files.readAllBytes(folder.resolve("bundle/gossip-kit.zip")));
    }

    @Test
    @Tag("weekly")
    void vplIsRefusedIfAllTestsAreHidden() throws Exception {
        edit(LAB + "lab.yaml", "tests: [tests]", "tests: []");
        edit(LAB + "lab.yaml", "private: [", "private: [tests, ");

        assertThat(teacher.kit(2, "package vpl --out bundle --course course")).contains("grade with kit batch");
        assertThat(folder.resolve("bundle")).doesNotExist();
    }

    @Test
    @Tag("weekly")
    void courseCheckWarnsOfAnEmptyTestThatEarnsPoints() throws Exception {
        edit(LAB + "project/tests/ferry/Fares.java", "void child()", "void child() {} void unused()");

        assertThat(teacher.kit(0, "course check --course course")).contains("classes: fares.child. In");
    }

    @Test
    void aSolvedStarterIsRefused() throws Exception {
        edit(LAB + "starter/solution/src/ferry/Fare.java", "Prices.FULL", "age == 40 ? 10 : 5");

        assertThat(teacher.kit(2, HAND_OUT + "--lab ferry")).contains("it gets all points");
        assertThat(folder.resolve("handout")).doesNotExist();
    }

    private String handOut(String lab) throws Exception {
        String printed = teacher.kit(0, HAND_OUT + "--lab " + lab);
        teacher.git("clone handout ada");
        return printed;
    }

    private String update(String options) throws Exception {
        String printed = teacher.kit(0, HAND_OUT + "--update " + options);
        learner.git("pull --no-rebase --no-edit");
        return printed;
    }

    private void solve(String place) throws Exception {
        edit("ada/" + place + "src/ferry/Fare.java", "Prices.FULL", "age < 12 ? 5 : 10");
        learner.git("commit -am solved");
    }

    private String kit(int exitCode, String line) throws Exception {
        return learner.run(exitCode, List.of(("grading/kit " + line).split(" ")));
    }

    private void edit(String path, String old, String text) throws IOException {
        Files.writeString(
                folder.resolve(path), Files.readString(folder.resolve(path)).replace(old, text));
    }

    private static void assertNothingPrivate(String path, byte[] content) throws IOException {
        if (path.matches(".*(gossip[^/]*\\.jar|\\.zip|\\.xz)")) {
            InputStream packed = new ByteArrayInputStream(content);
            try (ZipInputStream zip = new ZipInputStream(path.endsWith(".xz") ? new XZInputStream(packed) : packed)) {
                for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                    assertNothingPrivate(entry.getName(), zip.readAllBytes());
                }
            }
        } else if (!path.endsWith(".jar")) {
            assertThat(path + new String(content, StandardCharsets.ISO_8859_1))
                    .doesNotContainIgnoringCase("classified");
        }
    }
}
