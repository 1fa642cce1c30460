package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After each edit of a course, a batch must write what a batch into an empty folder writes. */
@Tag("weekly")
class CourseRegradeTest {

    private static final String UPDATING = "the hidden checks have changed";
    private static final String MUTANT = "a-delete-answers-nothing-new";
    private static final String ESSENTIAL = "delete.deleted-stays-deleted-and-a-later-write-arrives";
    private static final String NOTHING = "graded now: 0";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeCourse() {
        KitRun.of("course", "new", folder.resolve("course")).ending(0);
    }

    @Test
    void aBuiltInLabFollowsItsOwnHiddenChecksAndNoOtherLab() throws Exception {
        Map<String, String> inMerge = Map.of(
                "correct", "",
                "wrong", "living.clear();",
                "tired", "class Count { static int n; } if (state().equals(other) && ++Count.n == 60) living.clear();",
                "broken", "no Java");
        Map<String, String> reference = new Subjects().find("solution:versions").files();
        inMerge.forEach((learner, code) -> reference.forEach((name, text) ->
                write("class/" + learner + "/" + name, text.replaceFirst("void merge\\(.*\\{", "$0" + code))));
        new Subjects().find("mutant:" + MUTANT).files().forEach((name, text) -> write("class/known/" + name, text));
        String batch = "batch class --unsafe --jobs 1 --show-hidden";
        kit(batch);

        importTwice();
        write("course/checks/sets/Sizes.java", "package gossipkit.tests.sets.hidden; class Sizes {}");
        write("course/course.yaml", "labs: {sets: {passMark: 40}}");
        assertThat(kit(batch)).contains(NOTHING);

        write(
                "course/checks/versions/SelfMergeChecks.java",
                Files.readString(folder.resolve("course/checks/README.md")).split("```(java)?\n")[1]);
        assertThat(kit(batch)).contains(UPDATING);
        assertThat(folder.resolve("class-grades/reports/tired/report.txt"))
                .content()
                .contains("sixty");
        assertThat(folder.resolve("class-grades/class.md")).content().contains(MUTANT);
        assertSameAsFresh(batch);
    }

    @Test
    void anImportedLabHasItsReportsBeforeTheMutantsAndSurvivesAnInterruption() throws Exception {
        importTwice();
        write("class/ada/Doubler.java", "public class Doubler { public int of(int n) { return n; } }");
        String batch = "batch class --unsafe --jobs 1 --lab twice";
        Process first = start(batch);
        try (Scanner output = new Scanner(first.getInputStream(), StandardCharsets.UTF_8)) {
            assertThat(output.findWithinHorizon("the marks and all reports are in", 0))
                    .isNotNull();
        } finally {
            first.destroyForcibly().waitFor();
        }
        assertThat(results("class-grades")).containsKeys("grades.csv", "class.md", "reports/ada/report.txt");

        write("course/checks/sets/Sizes.java", "package gossipkit.tests.sets.hidden; class Sizes {}");
        assertThat(kit(batch)).contains(NOTHING);
        assertSameAsFresh(batch);
    }

    @Test
    void droppedChecksChangeCachedMarksUntilTheKeyIsRemoved() throws Exception {
        new Subjects().find("mutant:" + MUTANT).files().forEach((name, text) -> write("class/ada/" + name, text));
        String batch = "batch class --unsafe --jobs 1";
        String check = "delete.a-delete-is-an-event-also-where-nothing-is";
        kit(batch);
        String before = results("class-grades").get("grades.csv");

        write(
                "course/course.yaml",
                "labs: {versions: {dropChecks: [" + check + ", " + ESSENTIAL
                        + ", delete.any-history-with-deletes, guarantee.no-write-is-lost]}}");
        assertThat(kit(batch)).contains(NOTHING, check, "the course's settings changed");
        assertThat(results("class-grades").get("reports/ada/report.txt")).contains("does not grade: " + check);
        kit(batch + " --out fresh");
        assertThat(results("class-grades").get("grades.csv"))
                .isNotEqualTo(before)
                .isEqualTo(results("fresh").get("grades.csv"));

        write("course/course.yaml", "labs:");
        kit(batch + " --out fresh");
        assertThat(results("fresh")).containsEntry("grades.csv", before);
    }

    @Test
    void aRegradeFollowsTheKeyForRulesWithoutRunningAnything() throws Exception {
        new Subjects().find("mutant:" + MUTANT).files().forEach((name, text) -> write("class/ada/" + name, text));
        String batch = "batch class --unsafe --jobs 1";
        kit(batch);

        write("course/course.yaml", "labs: {versions: {rules: false}}");
        assertThat(kit(batch)).contains(NOTHING, "the course's settings changed");
        assertSameAsFresh(batch);
    }

    @Test
    void theKeyForRulesWarnsOfAnOwnCheckAndIsRefusedWithoutEssentialChecks() throws Exception {
        write(
                "course/checks/versions/SelfMergeChecks.java",
                Files.readString(folder.resolve("course/checks/README.md")).split("```(java)?\n")[1]);
        write("course/course.yaml", "labs: {versions: {rules: false}}");
        assertThat(kit("course check")).contains("earns nothing");

        importTwice();
        write("course/course.yaml", "labs: {twice: {rules: false}}");
        Process refused = start("course check");
        assertThat(refused.getInputStream()).asString(StandardCharsets.UTF_8).contains("has no essential checks");
        assertThat(refused.waitFor()).isEqualTo(2);
    }

    @Test
    void aLabThatWasGradedWithJunit5StopsAtItsCountOfRowsAndThenNamesJunit() throws Exception {
        importTwice();
        write("class/ada/Doubler.java", "public class Doubler { public int of(int n) { return 6; } }");
        String batch = "batch class --lab twice --unsafe --jobs 1";
        kit(batch);
        edit("class-grades/marks.json", ",\\s+\"JUNIT\": \"[^\"]+\"", "");
        edit("class-grades/marks.json", "\"KIT\": \"[^\"]+", "\"KIT\": \"2.0.0");
        // JUnit 5 ran only the first row of this test.
        write("course/labs/twice/project/TwiceTest.java", """
                class TwiceTest {
                    @org.junit.jupiter.params.ParameterizedTest @org.junit.jupiter.params.provider.CsvSource("3\\n4")
                    void doubles(int n) { assert new Doubler().of(n) == 2 * n; }
                }
                """);
        edit("course/labs/twice/lab.yaml", "( +)weights:", "$1byRow: {doubles: 1}\n$0");

        Process refused = start(batch);
        assertThat(refused.getInputStream())
                .asString(StandardCharsets.UTF_8)
                .contains("2 ran, but byRow in lab.yaml expects 1", "Tests for JUnit 5", "correct it under byRow");
        assertThat(refused.waitFor()).isEqualTo(2);

        edit("course/labs/twice/lab.yaml", "doubles: 1}", "doubles: 2}");
        assertThat(kit(batch)).containsPattern("ada: 100.0 passed -> 50.0 .* JUnit's version changed");
    }

    private void edit(String path, String regex, String replacement) throws IOException {
        write(path, Files.readString(folder.resolve(path)).replaceFirst(regex, replacement));
    }

    private void importTwice() throws Exception {
        write("twice/Doubler.java", "public class Doubler {\npublic int of(int n) {\nreturn 2 * n;\n}\n}\n");
        write("twice/TwiceTest.java", """
                class TwiceTest {
                    @org.junit.jupiter.api.Test
                    void doubles() {
                        org.junit.jupiter.api.Assertions.assertEquals(6, new Doubler().of(3));
                    }
                }
                """);
        kit("lab import twice twice");
    }

    private void assertSameAsFresh(String batch) throws Exception {
        kit(batch + " --out fresh");
        assertThat(results("class-grades")).containsExactlyEntriesOf(results("fresh"));
    }

    /** All files but those that say how long grading took. */
    private Map<String, String> results(String out) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        CodeSources.contents(folder.resolve(out), name -> !name.matches("kept/.*|class\\.html|times\\.csv"))
                .forEach((name, bytes) -> texts.put(name, new String(bytes, StandardCharsets.ISO_8859_1)));
        return texts;
    }

    private void write(String file, String text) {
        OutputFolder.writeFile(folder.resolve(file), text);
    }

    private Process start(String line) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        KitProcess.command(List.of(), List.of((line + " --course course").split(" "))))
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        return builder.start();
    }

    private String kit(String line) throws Exception {
        Process process = start(line);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
