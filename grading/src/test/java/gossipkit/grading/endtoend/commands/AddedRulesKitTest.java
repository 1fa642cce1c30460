package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A course adds a rule to {@code sets}. It contradicts checks and a guarantee, and the reference gets a new file. */
@Tag("weekly")
class AddedRulesKitTest {

    private static final String RULE = "`add` ignores the empty text";
    private static final String CHECK = "one_replica.the-empty-text-is-ignored";
    private static final String CONTRADICTED =
            "one_replica.an-empty-text-is-an-element, one_replica.any-edits-of-one-replica,"
                    + " merge.any-history-of-states, any_order.any-history-of-deltas, guarantee.no-add-is-lost";
    private static final String VISIBLE = "course/visible-checks/sets/EmptyChecks.java";
    private static final String REPLACED = "course/reference/sets/ReplicatedSet.java";
    private static final String SOURCE_OF_CHECK = """
            package gossipkit.tests.sets;

            import static org.assertj.core.api.Assertions.assertThat;

            import gossipkit.sets.SetReplica;
            import gossipkit.tests.*;

            @Checks("one_replica")
            class EmptyChecks {
                @net.jqwik.api.Example
                @Check(rules = "X1")
                void theEmptyTextIsIgnored() {
                    SetReplica replica = Subject.make(SetReplica.class, "a");
                    replica.add("");
                    assertThat(replica.elements()).as("the elements").isEmpty();
                }
            }
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void writeCourseAndSubmissions() throws Exception {
        settings("");
        write(VISIBLE, SOURCE_OF_CHECK);
        SortedMap<String, String> published =
                new Subjects().find("solution:sets").files();
        String edited = published
                .get("ReplicatedSet.java")
                .replace(
                        "        Dots changed = dotsOf(element);\n        Dot added",
                        "        if (BlankTexts.isIgnored(element)) {\n"
                                + "            return new SetState(Map.of(), Map.of(), Set.of(), Map.of(), Map.of());\n"
                                + "        }\n        Dots changed = dotsOf(element);\n        Dot added");
        String added = "package gossipkit.solution.sets;\n"
                + "final class BlankTexts { static boolean isIgnored(String text) { return text.isEmpty(); } }\n";
        write(REPLACED, "\uFEFF" + edited.replace("\n", "\r\n"));
        write("course/reference/sets/BlankTexts.java", added);
        published.forEach((name, text) -> handIn("copier", name, text));
        published.forEach((name, text) -> handIn("ada", name, text));
        handIn("ada", "ReplicatedSet.java", edited);
        handIn("ada", "BlankTexts.java", added);
    }

    @Test
    void thePublishedSolutionDoesNotPassEvenIfTheCheckIsHiddenAndEarnsNothing() throws Exception {
        settings("rules: false, ");
        hideTheCheck();

        new Subjects().find("sets").files().forEach((name, text) -> handIn("idle", name, text));

        write("roster.csv", "Name,ID\nAda Byron,ada\nCo Pier,copier\nId Le,idle\n");

        kit(0, "batch class --lab sets --jobs 1 --isolation none --no-mutants --roster roster.csv");

        assertThat(folder.resolve("class-grades/final.csv")).content().containsPattern("idle.*starter");
        assertThat(folder.resolve("class-grades/reports/ada/report.txt"))
                .content()
                .contains("\npassed: 100.0");
        assertThat(folder.resolve("class-grades/reports/copier/report.txt"))
                .content()
                .contains("not passed: 100.0")
                .contains("the added rule X1 (" + RULE + ")", "mark of the code: 69.0")
                .doesNotContain(CHECK);
    }

    @Test
    void aHandoutStatesAndGradesTheRuleButLacksTheReference() throws Exception {
        kit(0, "handout out --lab sets");

        assertThat(folder.resolve("out/exercise/sets/README.md"))
                .content()
                .containsSubsequence(
                        RULE, "you must write task 2", "### Task 2", RULE, "### Task 3", "adds (X1), 70 points");
        assertThat(CodeSources.contents(folder.resolve("out"), path -> !path.startsWith(".git/"))
                        .values())
                .noneMatch(bytes -> new String(bytes, StandardCharsets.ISO_8859_1).contains("BlankTexts"));
        assertThat(locally(1, "grade class/copier --isolation none")).contains(CHECK + "  FAILED", "rule X1");
        assertThat(locally(0, "grade class/ada --isolation none")).contains("passed: 100.0");
        assertThat(locally(1, "grade")).contains("Task 1 is next").doesNotContain("added rule");
    }

    @Test
    void theReportShowsThatThePublishedSolutionFailsAndCountsTheMutantsThatDoNotFit() throws Exception {
        assertThat(kit(0, "report --lab sets --out report"))
                .contains("mutant:published-sets: killed, not passed", "and are left out: ");

        assertThat(folder.resolve("report/mutants.json")).content().contains("published-sets", "misfits", CHECK);
        assertThat(folder.resolve("report/report.html")).content().contains("published-sets", "and are left out: ");
    }

    @Test
    void aLearnersTestOfTheRuleIsCorrectAndKillsThePublishedSolution() throws Exception {
        write("tests/EmptyTest.java", """
                package gossipkit.exercise.sets;

                class EmptyTest {
                    @org.junit.jupiter.api.Test
                    void ignored() {
                        ReplicatedSet set = new ReplicatedSet("a");
                        set.add("");
                        org.junit.jupiter.api.Assertions.assertTrue(set.elements().isEmpty());
                    }
                }
                """);

        assertThat(kit(0, "grade-tests tests --lab sets --json"))
                .contains("published-sets")
                .doesNotContain("variant");
    }

    @Test
    void anotherBugInTheSameCheckDoesNotEarnThePass() throws Exception {
        String refusal = "Demands.demandRefused(\"remove(null)\", () -> replica.remove(null)); replica.add(";
        write(VISIBLE, SOURCE_OF_CHECK.replace("\"X1\"", "{\"R1\", \"X1\"}").replace("replica.add(", refusal));
        Path copied = folder.resolve("class/copier/ReplicatedSet.java");
        Files.writeString(
                copied,
                Files.readString(copied)
                        .replace(
                                "Objects.requireNonNull(element, \"element\");",
                                "if (element == null) { return new Dots(); }"));

        assertThat(kit(1, "grade class/copier --isolation none")).contains("rule R1", "not passed (added rule X1)");
    }

    @Test
    void aCheckThatExpectsAnExceptionWaitsForTheTodo() throws Exception {
        write(
                VISIBLE,
                SOURCE_OF_CHECK.replace(
                        "replica.add(\"\");",
                        "org.assertj.core.api.Assertions.assertThatNullPointerException().isThrownBy(() -> replica.add(null));"));

        assertThat(kit(1, "grade sets"))
                .containsPattern("one_replica .* not written yet")
                .doesNotContain("FAILED");
    }

    @Test
    void aHandoutSaysThatItCannotJudgeARuleWithOnlyHiddenChecks() throws Exception {
        hideTheCheck();

        kit(0, "handout out --lab sets");

        assertThat(locally(0, "grade class/copier --isolation none")).contains("no check here judges: X1");
    }

    @Test
    void aHuntWithoutCorrectCodeStops() throws Exception {
        write("roster.csv", "Name,ID\nAda Byron,ada\n");
        kit(0, "hidden-seed --out seed.txt");

        assertThat(kit(2, "hunt exam --lab sets --roster roster.csv --hidden-seed seed.txt"))
                .contains("the hunt of sets has no code in this course");
        assertThat(folder.resolve("exam")).doesNotExist();
    }

    @Test
    void aRuleThatDoesNotSeparateTheTwoReferencesStopsTheBatch() throws Exception {
        Files.delete(folder.resolve(VISIBLE));
        assertThat(kit(2, "batch class --lab sets --isolation none"))
                .contains("the added rule X1 of sets has no check");

        write(VISIBLE, SOURCE_OF_CHECK.replace("replica.add(\"\");", ""));
        assertThat(kit(2, "course check")).contains("the kit's own reference of sets keeps the added rule X1", CHECK);

        write(VISIBLE, SOURCE_OF_CHECK.replace("add(\"\")", "add(\"milk\")"));
        assertThat(kit(2, "course check")).contains(CHECK + " fails: expected the elements to be empty, found", "milk");
        assertThat(kit(1, "report --lab sets --out report")).contains(CHECK + " fails: expected the elements");
    }

    @Test
    void aContradictedCheckIsNamedWithTheLineThatDropsIt() throws Exception {
        write("course/course.yaml", "labs: {sets: {addedRules: {X1: '" + RULE + "'}}}");

        assertThat(kit(2, "course check")).contains("dropChecks: [" + CONTRADICTED + "]");
    }

    @Test
    void aChangeOfAReplacedFileInTheKitIsShownUntilItsCopyIsDeleted() throws Exception {
        assertThat(kit(0, "course check")).doesNotContain("the kit has changed");
        Path copy = folder.resolve("course/.originals/sets/ReplicatedSet.java");
        Files.writeString(copy, Files.readString(copy).replace("0L) + 1", "0L) + 2"));

        assertThat(kit(0, "course check")).containsSubsequence("the kit has changed", "-  ", "+ 2", "+  ", "+ 1");

        Files.delete(copy);
        assertThat(kit(0, "course check")).doesNotContain("the kit has changed");
    }

    private void hideTheCheck() throws IOException {
        Files.delete(folder.resolve(VISIBLE));
        write("course/checks/sets/EmptyChecks.java", SOURCE_OF_CHECK.replace("tests.sets;", "tests.sets.hidden;"));
    }

    private void settings(String more) {
        write(
                "course/course.yaml",
                "labs: {sets: {" + more + "addedRules: {X1: '" + RULE + "'}, dropChecks: [" + CONTRADICTED + "]}}");
    }

    private void handIn(String learner, String name, String text) {
        write("class/" + learner + "/" + name, text.replace("gossipkit.solution", "gossipkit.exercise"));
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
