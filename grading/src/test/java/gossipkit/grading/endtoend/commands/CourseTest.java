package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Scanner;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A course changes the class path, so each command here runs in a process of its own. */
@Tag("ci")
class CourseTest {

    private static final String CHECK = "course/checks/versions/SelfMergeChecks.java";
    private static final String DROPPED =
            "name: Gossip 101\nlabs: {versions: {passMark: 50, points: {merge: 35, restart: 0}}}";

    @TempDir
    private Path folder;

    /** Writes a course with the check of the template's own example. */
    @BeforeEach
    void writeCourse() throws IOException {
        KitRun.of("course", "new", folder.resolve("course")).ending(0);
        write(CHECK, Files.readString(folder.resolve("course/checks/README.md")).split("```(java)?\n")[1]);
    }

    private void write(String file, String text) {
        OutputFolder.writeFile(folder.resolve(file), text);
    }

    private void edit(String file, String from, String to) throws IOException {
        String text = Files.readString(folder.resolve(file));
        assertThat(text).contains(from);
        write(file, text.replace(from, to));
    }

    private String kit(int status, String line) throws Exception {
        return run(status, KitProcess.command(List.of(), List.of((line + " --course course").split(" "))));
    }

    private Process start(List<String> command) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("XDG_CACHE_HOME", WorkingFolder.CACHE.toString());
        return builder.start();
    }

    private String run(int status, List<String> command) throws Exception {
        Process process = start(command);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(status);
        return output;
    }

    /** A mistake that only the hidden check finds: the sixtieth merge of a register with itself throws. */
    private static String withMistake(String reference) {
        String changed = reference.replaceFirst(
                "public void merge\\(RegisterState (\\w+)\\) \\{",
                "$0 if (state().equals($1) && ++same == 60) { throw new IllegalStateException(); }");
        assertThat(changed).isNotEqualTo(reference);
        return changed.replaceFirst("}\\s*$", "private int same; }\n");
    }

    @Test
    @Tag("weekly")
    void anOwnMutantIsWrittenIntoTheCourseAndTheHiddenCheckKillsIt() throws Exception {
        String open = "mutants --lab versions --new tired";
        kit(0, open);
        String draft = "course/mutants/drafts/tired/";
        write(
                draft + "VersionedRegister.java",
                withMistake(Files.readString(folder.resolve(draft + "VersionedRegister.java"))));
        write(
                draft + "header.txt",
                "id: tired\ntitle: t\nrule: V1\norigin: kit\ndeclared: merge\nbelief: b\nwrong: w\n");
        kit(0, open);

        assertThat(kit(0, "mutants --only tired"))
                .contains("merge.sixty-merges-with-itself-keep-a-value (and no other check)");
        edit("course/mutants/versions/tired.diff", "declared: merge", "declared: merges");
        assertThat(kit(2, "labs")).contains("tired.diff, line 5: there is no task \"merges\"; did you mean merge?");
    }

    @Test
    @Tag("weekly")
    void inAHuntOfAShortLabAClassThatKeepsItsBugIsNotMended() throws Exception {
        write("course/course.yaml", "labs: {versions: {rules: false}}");
        String hunt = dealHunt();
        for (String learner : List.of("ada", "bob", "cy", "di")) {
            handInWithBug(learner);
        }

        assertThat(kit(0, hunt + " --mark in").lines().filter(line -> line.matches("(ada|bob|cy|di): .*")))
                .hasSize(4)
                .allSatisfy(line -> assertThat(line).containsPattern("not mended: it gets \\d\\d?\\.\\d, and fails"));
    }

    @Test
    @Tag("weekly")
    void ifTheChecksOfABugWereDroppedAfterItWasDealtOnlyAFixEarnsPoints() throws Exception {
        String hunt = dealHunt();
        write("course/course.yaml", "labs: {versions: {points: {merge: 50, delete: 0, restart: 0}}}");
        String file = "/VersionedRegister.java";
        Path variants = KitFolder.find().variants(Labs.of("versions"));
        write("mended/di" + file, Files.readString(variants.resolve("compares-first" + file)));
        write("idle/di" + file, Files.readString(folder.resolve("exam/learners/di" + file)));
        handInWithBug("di");

        assertThat(kit(0, hunt)).contains("different bugs in the kit: 24, in the graded tasks: 18");
        assertThat(kit(0, hunt + " --mark mended")).containsPattern("(?m)di: 50.0, .*; mended$");
        assertThat(kit(0, hunt + " --mark idle")).containsPattern("di: 0.0, .*; not mended: ");
        assertThat(kit(0, hunt + " --mark in")).containsPattern("no mark for di: .*no check of this course notices");
    }

    /** Changes the learner's class without an effect. */
    private void handInWithBug(String learner) throws Exception {
        String file = learner + "/VersionedRegister.java";
        String given = Files.readString(folder.resolve("exam/learners/" + file));
        write("in/" + file, given.stripTrailing().replaceFirst("}$", "private void unused() {} }"));
    }

    /** Returns the command that has dealt it. With this secret, the bug of di is in the task delete. */
    private String dealHunt() throws Exception {
        write("roster.csv", "Name\nada\nbob\ncy\ndi\n");
        Path seed = Files.writeString(Files.createTempFile(folder, "seed", null), "a secret that is long enough");
        String hunt = "hunt exam --lab versions --roster roster.csv --hidden-seed " + seed.getFileName();
        kit(0, hunt);
        return hunt;
    }

    @Test
    @Tag("weekly")
    void gradeFindsTheChecksOnAMachineWithManyCores() throws Exception {
        List<String> grade = List.of("grade", "solution:versions", "--task", "compare", "--course", "course");

        assertThat(run(0, KitProcess.command(List.of("-XX:ActiveProcessorCount=4"), grade)))
                .contains("10.0 of 10");
    }

    @Test
    @Tag("weekly")
    void hiddenChecksAndTheHandoutFollowTheJavaRelease() throws Exception {
        write(
                "course/checks/versions/Last.java",
                "package gossipkit.tests.versions.hidden; class Last { int n = java.util.List.of(1).getLast(); }");
        write("course/course.yaml", "java: 25\nlabs: {versions: {java: 21}}");

        kit(0, "handout out --lab versions");

        assertThat(folder.resolve("out/pom.xml")).content().contains("release>21<", "[25,)");
        assertThat(folder.resolve("out/.devcontainer/devcontainer.json"))
                .content()
                .contains("java:25-");
        assertThat(folder.resolve("out/README.md")).content().contains("a JDK, 25 or newer");
        edit("course/course.yaml", "21", "17");
        assertThat(kit(2, "labs")).contains("Last.java, line 1: does not compile");
    }

    @Test
    @Tag("weekly")
    void oneBatchGradesAllPartsOfTheMark() throws Exception {
        write("course/course.yaml", "labs: {versions: {parts: {code: 50, tests: 30, talk: 20}}}");
        new Subjects().find("solution:versions").files().forEach((name, text) -> write("class/ada/" + name, text));
        write("talks.csv", "name,talk\nada,12\n");

        kit(0, "batch class --no-mutants --jobs 1 --unsafe --adjust talks.csv");

        assertThat(folder.resolve("class-grades/reports/ada/report.txt"))
                .content()
                .contains("final mark: 62.0 of 100, not passed", "tests: 0.0 of 30", "talk: 12.0 of 20");
        assertThat(folder.resolve("class-grades/reports/ada/tests.txt"))
                .content()
                .contains("not graded");
    }

    @ParameterizedTest
    @Tag("weekly")
    @CsvSource(delimiter = '|', textBlock = """
            @Checks("merge")      | @Checks("marge")  | line 14: there is no task "marge"; did you mean merge?
            @Example              | // later          | line 19: a check needs
            """)
    void aCheckThatWouldNotCountStopsEveryCommand(String from, String to, String message) throws Exception {
        edit(CHECK, from, to);

        assertThat(kit(2, "labs")).hasLineCount(1).contains("SelfMergeChecks.java", message);
    }

    @Test
    @Tag("weekly")
    void aHiddenCheckMayHaveTheNameOfAShownOneButNotOfAnotherHiddenOne() throws Exception {
        edit(CHECK, "sixtyMergesWithItselfKeepAValue", "statesMayComeInAnyOrder");

        assertThat(kit(0, "grade solution:versions --task merge --show-hidden --json"))
                .contains("merge.states-may-come-in-any-order\"", "merge.states-may-come-in-any-order-hidden\"");

        write(
                CHECK.replace("Self", "Twin"),
                Files.readString(folder.resolve(CHECK)).replace("SelfMerge", "TwinMerge"));

        assertThat(kit(2, "labs")).hasLineCount(1).contains("MergeChecks.java", "two checks have the id");
    }

    @Test
    @Tag("weekly")
    void eachReportNamesTheCourseAndOffersNoWithheldHint() throws Exception {
        write("course/course.yaml", "name: Gossip 101\nlabs: {versions: {hints: 1}}");
        new Subjects()
                .find("solution:versions")
                .files()
                .forEach((name, text) -> write(
                        "class/ada/" + name,
                        text.replaceFirst("void merge\\(.*\\{", "$0 if (!read().values().isEmpty()) { return; }")));

        kit(1, "grade class/ada --task merge --isolation none --out reports/one");
        kit(0, "batch class --no-mutants --jobs 1 --isolation none --out code");
        write("class/ada/OwnTest.java", """
                package gossipkit.exercise.versions;
                class OwnTest {
                    @org.junit.jupiter.api.Test void empty() { assert new VersionedRegister("a").read().values().isEmpty(); }
                }
                """);
        assertThat(kit(0, "batch class --tests --lab versions --unsafe --out own"))
                .contains("Gossip 101");
        assertThat(kit(0, "compare code code")).contains("course: Gossip 101");
        assertThat(kit(0, "compare own own")).contains("course: Gossip 101");

        for (String reports : List.of("reports", "code/reports", "own/reports", "own/class.html")) {
            assertThat(CodeSources.filesIn(folder.resolve(reports)).values())
                    .filteredOn(file -> !file.endsWith(".gossipkit.sha256"))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.UTF_8)
                            .contains("Gossip 101")
                            .doesNotContain("--hint"));
        }
    }

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void watchFollowsTheSettingsAndSurvivesAMistakeInThem() throws Exception {
        Process watch = start(KitProcess.command(List.of(), List.of("watch", "versions", "--course", "course")));
        try (Scanner output = new Scanner(watch.getInputStream(), StandardCharsets.UTF_8)) {
            output.useDelimiter("waiting for the next save|not graded: ");
            assertThat(output.next()).contains("restart", "pass mark 70");

            write("course/course.yaml", "nmae: x");
            assertThat(output.next()).doesNotContain("score");

            write("course/course.yaml", DROPPED);
            assertThat(output.next())
                    .contains("nmae", "Gossip 101", " / 35", "pass mark 50")
                    .doesNotContain("restart");
        } finally {
            watch.destroyForcibly().waitFor();
        }
    }

    @Test
    void eachWayToAMarkRefusesWhatABatchRefuses() throws Exception {
        write("course/course.yaml", "labs: {versions: {parts: {code: 90, comments: 10}}}");
        write("in/ada/VersionedRegister.java", "class VersionedRegister {}");

        for (String command :
                List.of("batch in --out out", "course check", "package gradescope --lab versions --out out")) {
            assertThat(kit(2, command)).contains("the part \"comments\" has the name of another column");
        }
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    @Tag("weekly")
    @DisabledOnOs(OS.WINDOWS)
    void anImportedLabWithSoftAssertionsFitsClassroom50AndGradesThere() throws Exception {
        String python = Programs.require("python3").toString();
        String reference = "public class Doubler implements Twice { public int of(int n) { return 2 * n; } }";
        write("twice/Twice.java", "public interface Twice { int of(int n); }");
        write("twice/Doubler.java", reference);
        write("twice/TwiceTest.java", """
                class TwiceTest {
                    @org.junit.jupiter.api.Test
                    void doubles() {
                        int six = new Doubler().of(3);
                        org.assertj.core.api.SoftAssertions.assertSoftly(all -> all.assertThat(six).isEqualTo(6));
                    }
                }
                """);
        kit(0, "lab import twice twice");
        kit(0, "package classroom50 --lab twice --out bundle");
        write("exercise/src/main/java/gossipkit/exercise/twice/Doubler.java", reference);

        run(
                0,
                List.of(
                        "env",
                        "CLASSROOM=c",
                        "ASSIGNMENT=a",
                        "SUBMISSION_TAG=s",
                        "COMMIT_URL=c",
                        "RELEASE_URL=r",
                        "REVIEW_URL=r",
                        "GITHUB_OUTPUT=status",
                        python,
                        "bundle/autograder.py"));

        assertThat(Files.size(folder.resolve("bundle/gossip-kit.zip"))).isLessThan(10_485_760);
        assertThat(folder.resolve("release-body.md")).content().startsWith("# passed: 100.0");
    }
}
