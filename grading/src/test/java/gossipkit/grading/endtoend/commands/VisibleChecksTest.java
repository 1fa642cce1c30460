package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A course with the example of {@code visible-checks/README.md}. */
@Tag("ci")
class VisibleChecksTest {

    private static final String CHECK = "course/visible-checks/versions/RepeatedMergeChecks.java";
    private static final String HANDED_OUT =
            "out/tests/src/main/java/gossipkit/tests/versions/RepeatedMergeChecks.java";
    private static final String ID = "merge.repeated-merges-keep-a-value";
    private static final String BATCH = "batch class --jobs 1 --isolation none";
    private static final String DROPPED = "labs: {versions: {dropChecks: [" + ID + "]}}";

    @TempDir
    private Path folder;

    private String example;

    @BeforeEach
    void writeCourse() throws IOException {
        KitRun.of("course", "new", folder.resolve("course")).ending(0);
        example = exampleIn("visible-checks");
        write(CHECK, example);
    }

    @Test
    void aHandoutOfTheOnlyLabGradesByItsCourseRunsTheCheckAndHasNothingHidden() throws Exception {
        write(
                "course/course.yaml",
                "name: Gossip 101\nlabs: {versions: {passMark: 50, points: {merge: 35, restart: 0}}}");
        write(CHECK, "\uFEFF" + example.replace("\n", "\r\n"));
        write("course/checks/versions/SelfMergeChecks.java", exampleIn("checks"));
        writeBug("class/ada");

        assertThat(kit(0, "handout out")).doesNotContain("warning");

        assertThat(folder.resolve("out/exercise/versions")).exists();
        assertThat(folder.resolve("out/exercise/swim")).doesNotExist();
        assertThat(Files.readString(folder.resolve(HANDED_OUT))).isEqualTo(example);
        assertThat(handedOutWith("repeatedMergesKeepAValue"))
                .anyMatch(path -> path.endsWith("MergeTest.java"))
                .anyMatch(path -> path.endsWith("-sources.jar"));
        assertThat(handedOutWith("SelfMerge")).isEmpty();
        assertThat(locally(0, "grade class/ada --task merge --isolation none"))
                .contains(ID + "  FAILED", "rule V1", "from its own state?");
        assertThat(locally(1, "grade"))
                .contains("Gossip 101", " / 35", "pass mark 50")
                .doesNotContain("restart", "hidden");
    }

    @Test
    @Tag("weekly")
    void aHandoutThatMarksByThePageRunsTheCheckOfItsLabAndLacksThatOfAnother() throws Exception {
        write("course/course.yaml", "labs: {swim: {rules: page}}");
        write("course/visible-checks/swim/OwnChecks.java", """
                package gossipkit.tests.swim;

                @gossipkit.tests.Checks("leave")
                public class OwnChecks {
                    @net.jqwik.api.Example
                    @gossipkit.tests.Check(rules = "L1")
                    void aLoneMemberMayLeave() {
                        gossipkit.tests.swim.harness.SoloMember.start().leave();
                    }
                }
                """);

        kit(0, "handout out --lab swim");

        assertThat(locally(1, "grade swim --task leave --json"))
                .contains("leave.a-lone-member-may-leave", "leave.leaving-is-announced")
                .doesNotContain("leave.any-history");
        assertThat(handedOutWith("RepeatedMerge")).isEmpty();
    }

    @Test
    @Tag("weekly")
    void updatesKeepTheHandoutInStepWithTheBatch() throws Exception {
        writeBug("class/ada");
        Files.delete(folder.resolve(CHECK));
        kit(0, "handout out --lab versions");
        String pom = Files.readString(folder.resolve("out/pom.xml"));
        write(CHECK, example.replace("min = 60, max = 80", "min = 1, max = 2"));
        kit(0, "handout out --update");
        kit(0, BATCH + " --no-mutants");
        String weakPom = Files.readString(folder.resolve("out/pom.xml"));

        write(CHECK, example);
        kit(0, "handout out --update");

        assertThat(kit(0, BATCH)).contains("graded now: 1").doesNotContain("mutants to compare with");
        assertThat(folder.resolve("out/pom.xml")).content().isNotIn(pom, weakPom);
        String report = Files.readString(folder.resolve("class-grades/reports/ada/report.txt"));
        String learners = "out/exercise/src/main/java/gossipkit/exercise/versions";
        writeBug(learners);
        assertThat(locally(0, "grade")).contains(ID, find("(fingerprint of the checks: \\w+)", report));
        assertThat(locally(1, find("kit (replay .*)", report))).contains("V1");
        String maven = Programs.require("mvn").toString();
        WorkingFolder handout = new WorkingFolder(folder.resolve("out"));
        assertThat(handout.run(1, List.of(maven, "-B", "-q", "test", "-Dtest=MergeTest")))
                .contains(ID, "the values");

        handout.git("stash --include-untracked");
        Files.delete(folder.resolve(CHECK));
        kit(0, "handout out --update");
        assertThat(folder.resolve(HANDED_OUT)).doesNotExist();
        assertThat(folder.resolve("out/pom.xml")).hasContent(pom);
    }

    @Test
    @Tag("weekly")
    void theLabStillPassesVerify() throws Exception {
        kit(0, "verify --lab versions --quick");
    }

    @Test
    @Tag("weekly")
    void aWrongCheckIsRefusedUntilItIsDropped() throws Exception {
        write(CHECK, example.replace("containsExactly", "doesNotContain"));
        writeBug("class/ada");

        assertThat(kit(2, "course check"))
                .contains("visible check: " + ID, "the reference of versions fails")
                .doesNotContain("your own lab");
        assertThat(kit(2, "handout out --lab versions")).contains(ID + " fails");
        assertThat(folder.resolve("out")).doesNotExist();
        assertThat(kit(2, BATCH)).contains(ID + " fails", "visible-checks/versions");

        write("course/course.yaml", DROPPED);
        assertThat(kit(0, "course check")).contains("dropped: check " + ID).doesNotContain("warning");
        kit(0, "handout out --lab versions");
        write("course/course.yaml", "labs:");
        assertThat(kit(2, "handout out --update")).contains(ID + " fails");
    }

    @ParameterizedTest
    @Tag("weekly")
    @CsvSource(delimiter = '|', textBlock = """
            "merge"                  | "marge"                 | there is no task "marge"
            "merge"                  | Checks.GUARANTEES       | a course cannot add a guarantee
            @Checks("merge")         | // later                | these checks would not run
            "V1"                     | "V9"                    | lab.yaml has no rule V9
            repeatedMergesKeepAValue | statesMayComeInAnyOrder | rename your method
            """)
    void aCheckThatWouldNotCountIsRefusedWithItsFile(String from, String to, String message) throws Exception {
        write("course/course.yaml", DROPPED);
        write(CHECK, example.replace(from, to));

        assertThat(kit(2, "labs")).hasLineCount(1).contains("RepeatedMergeChecks.java", message);
    }

    private String exampleIn(String checks) throws IOException {
        return Files.readString(folder.resolve("course/" + checks + "/README.md"))
                .split("```(java)?\n")[1];
    }

    /** No built-in check finds this bug: the sixtieth merge of a register with itself loses its values. */
    private void writeBug(String place) throws Exception {
        String bug = "private int same; $0 if (state().equals(other) && ++same == 60) { living.clear(); return; }";
        new Subjects()
                .find("solution:versions")
                .files()
                .forEach((name, text) -> write(
                        place + "/" + name,
                        text.replace("gossipkit.solution", "gossipkit.exercise")
                                .replaceFirst("@Override\\s+public void merge\\(.*\\{", bug)));
    }

    private List<String> handedOutWith(String word) throws IOException {
        List<String> paths = new ArrayList<>();
        CodeSources.contents(folder.resolve("out"), path -> !path.startsWith(".git/"))
                .forEach((path, bytes) -> {
                    if (new String(bytes, StandardCharsets.ISO_8859_1).contains(word)) {
                        paths.add(path);
                    }
                });
        return paths;
    }

    private static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as(text).isTrue();
        return found.group(1);
    }

    private void write(String file, String text) {
        OutputFolder.writeFile(folder.resolve(file), text);
    }

    private String kit(int exitCode, String line) throws Exception {
        return new WorkingFolder(folder).kit(exitCode, line + " --course course");
    }

    private String locally(int exitCode, String line) throws Exception {
        List<String> command = ThisJava.command();
        command.addAll(List.of("-D" + InheritedSettings.HOME + "=out", "-jar", "out/grading/jars/kit.jar"));
        command.addAll(List.of(line.split(" ")));
        return new WorkingFolder(folder).run(exitCode, command);
    }
}
