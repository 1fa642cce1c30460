package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A course that began with a release goes on with this kit. Its imported lab, {@code till}, has two classes, a
 * resource, a hidden check, hints and an exclusion. Except in 1.4.0, it also has recorded failures. From 1.6.0, it
 * has strict limits and a written mutant. In {@code clones.zip}, the course drops a check from 1.5.0.
 *
 * <p>An imported lab has three formats: Maven modules up to 1.3.0, a project from 1.4.0, and {@code strictLimits} from
 * 1.6.0. {@link ResultsMigrationTest} opens the results folders of all releases.
 */
@Tag("weekly")
class OldCourseTest {

    private static final String TILL = " --lab till --course course";
    private static final List<String> REPORT_FILES =
            List.of("report/till/mutation-report.json", "report/till/mutants.json");

    @TempDir
    private Path folder;

    /** The files as the release left them. */
    @TempDir
    private Path recorded;

    private WorkingFolder instructor;

    static Stream<Release> oldestAndLatest() {
        return Stream.of(new Release("1.3.0"), Release.latest());
    }

    static Stream<Release> ofEachFormat() {
        return Stream.of(new Release("1.3.0"), new Release("1.4.0"), Release.latest());
    }

    static Stream<Release> oldestAndLatestWithOnlyTests() {
        return Stream.of(new Release("1.6.0"), Release.latest());
    }

    @BeforeEach
    void enterTheFolder() {
        instructor = new WorkingFolder(folder);
    }

    static Stream<Release> withImportedLab() {
        return Release.since("1.3.0");
    }

    @ParameterizedTest
    @MethodSource("withImportedLab")
    void theCourseOfEachReleaseOpens(Release release) throws Exception {
        unpack(release, "imported.zip");

        assertThat(instructor.kit(0, "course check --course course")).contains("till");
    }

    /** The course has three hints and a late policy, which both JVMs of {@code verify} must show. */
    @Test
    void theCourseOfTheLatestReleaseVerifies() throws Exception {
        unpack(Release.latest(), "imported.zip");

        assertThat(instructor.kit(0, "verify --seeds 1" + TILL)).contains("a second JVM writes the same bytes: equal");
    }

    @Test
    void tokensOfTheLatestReleaseStillShowTheBugs() throws Exception {
        assertItsTokensShowTheBugs(Release.latest());
    }

    @Test
    void tokensOfAMigratedLabStillShowTheBugs() throws Exception {
        assertItsTokensShowTheBugs(new Release("1.3.0"));
    }

    @ParameterizedTest
    @MethodSource("oldestAndLatest")
    void aRegradeGivesTheSameScoresOutcomesHintsAndMatchingMutants(Release release) throws Exception {
        unpack(release, "imported.zip");

        assertThat(instructor.kit(0, "batch submissions --out results --jobs 1" + TILL))
                .contains("come from another version");

        assertSameColumns("results/grades.csv", 8);
        assertSameColumns("results/submissions.csv", 9);
        for (String name : List.of("correct", "fails-hidden", "fails-resource", "fails-shown")) {
            assertThat(outcomes(folder, name)).as(name).isEqualTo(outcomes(recorded, name));
        }
        assertKeepsLines("results/reports/fails-shown/report.txt", "    hint ");
    }

    private void assertItsTokensShowTheBugs(Release release) throws Exception {
        unpack(release, "imported.zip");

        assertThat(Files.readAllLines(folder.resolve("tokens.txt")))
                .isNotEmpty()
                .allSatisfy(tokenAndSubmission -> assertThat(
                                instructor.kit(1, "replay " + tokenAndSubmission + " --course course"))
                        .containsAnyOf("expected: <750> but was: <250>", "UnknownArticle"));
    }

    @Test
    void aMutationReportKeepsTheKeysAndKillsOfTheLatestRelease() throws Exception {
        unpack(Release.latest(), "imported.zip");
        Files.delete(folder.resolve("report/report.md"));

        assertReportKeepsItsKeys(0, " --min-score 100");

        // Generated mutants count in no score. The table of checks still has their kills.
        assertKeepsLines("report/report.md", "| price_list.");
        assertKeepsLines("report/report.md", "| basket.");
        assertKeepsLines("report/report.md", "| PIT on the reference ");
    }

    @Test
    void aMutationReportNamesTheCheckThatTheReferenceFails() throws Exception {
        unpack(Release.latest(), "failing-reference.zip");

        assertReportKeepsItsKeys(1, "");

        for (String file : REPORT_FILES) {
            assertThat(json(folder, file).get("referenceFails"))
                    .as(file)
                    .isNotEmpty()
                    .isEqualTo(json(recorded, file).get("referenceFails"));
        }
    }

    @Test
    void aMutationReportContinuesItsHistory() throws Exception {
        unpack(new Release("1.6.0"), "imported.zip");
        Files.delete(folder.resolve("course/labs/till/mutants/till-keeps-one-of-each.diff"));

        instructor.kit(0, "report --out report" + TILL);

        assertThat(history(folder)).hasSize(2).startsWith(history(recorded).get(0));
    }

    @ParameterizedTest
    @MethodSource("oldestAndLatestWithOnlyTests")
    void aLabWithOnlyTestsKeepsItsMarks(Release release) throws Exception {
        unpack(release, "tests-only.zip");

        assertThat(instructor.kit(0, "batch submissions --out results --jobs 1 --lab shelf --course course"))
                .contains("graded now: 2");

        assertSameColumns("results/grades.csv", 7);
        assertSameColumns("results/final.csv", 5);
    }

    @Test
    void aVisibleCheckOfTheCourseStillRuns() throws Exception {
        unpack(Release.latest(), "visible-check.zip");
        String batch = "batch submissions --out results --no-mutants --isolation none --jobs 1";

        assertThat(instructor.kit(0, batch + " --lab versions --course course")).contains("come from another version");

        assertSameColumns("results/final.csv", 5);
        assertThat(outcomes(recorded, "correct"))
                .filteredOn(outcome -> outcome.contains("merge.repeated-merges-keep-a-value"))
                .hasSize(1)
                .isSubsetOf(outcomes(folder, "correct"));
    }

    /** One learner breaks only a rule that is advice. The other fails essential checks, and cannot pass. */
    @Test
    void aCourseWithoutRulesKeepsItsMarksAndAdvice() throws Exception {
        unpack(Release.latest(), "short-lab.zip");
        String batch = "batch submissions --out results --no-mutants --isolation none --jobs 1";
        String report = "results/reports/first-null-wins/report.json";

        assertThat(instructor.kit(0, batch + " --lab versions --course course")).contains("come from another version");

        assertSameColumns("results/grades.csv", 10);
        assertSameColumns("results/final.csv", 5);
        assertThat(json(folder, report).findValues("advice")).isNotEmpty();
        assertThat(Fields.of(folder.resolve(report))).containsAll(Fields.of(recorded.resolve(report)));
    }

    /** The bundle has the handout, with empty jars, as the branch main. The branch learner adds two commits. */
    @ParameterizedTest
    @MethodSource("ofEachFormat")
    void aLearnerPullsTheUpdatedHandoutAndKeepsTheirWorkAndScore(Release release) throws Exception {
        Programs.require("git");
        unpack(release, "imported.zip");
        Files.copy(release.file("handout.bundle"), folder.resolve("handout.bundle"));
        instructor.git("clone --branch main handout.bundle handout");
        instructor.git("clone --branch learner handout.bundle ada");
        WorkingFolder learner = new WorkingFolder(folder.resolve("ada"));
        WorkingFolder handout = new WorkingFolder(folder.resolve("handout"));
        List<String> work = learner.git("diff --name-only origin/main").lines().toList();

        instructor.kit(0, "handout handout --update --course course");
        learner.git("pull --no-rebase --no-edit ../handout main");

        assertThat(learner.git("status --porcelain")).isEmpty();
        assertThat(learner.git("diff --name-only --no-renames origin/learner").lines())
                .contains("grading/jars/kit.jar")
                .doesNotContainAnyElementsOf(work);
        assertThat(learner.git("ls-files")).as("the hidden check").doesNotContain("VoucherTest");
        assertThat(handout.run(1, List.of("git", "grep", "-lF", "-e", "sum - voucher", "-e", "aVoucherPays")))
                .as("files with the reference or the hidden check")
                .isEmpty();
        assertThat(handout.run(0, List.of("grading/kit", "labs", "--begun"))).isEmpty();
        assertThat(learner.run(0, List.of("grading/kit", "labs", "--begun"))).isEqualTo("till\n");
        assertThat(learner.run(0, List.of("grading/kit", "grade", "till")))
                .contains("passed: 75.0 of 100", "What do three packets of tea cost together?");
    }

    @Test
    void thePreviewOfARegradeListsASubmissionThatTheMigratedTestsNoLongerFit() throws Exception {
        unpack(new Release("1.3.0"), "imported.zip");
        Path basket = folder.resolve("submissions/correct/Basket.java");
        // Release 1.3.0 gave this all points too, since it compiled the tests against the reference.
        Files.writeString(basket, Files.readString(basket).replace("(int voucher)", "(int voucher) throws Exception"));

        instructor.kit(0, "batch submissions --out results --no-mutants --jobs 1" + TILL);

        assertThat(instructor.kit(1, "compare " + recorded.resolve("results") + " results"))
                .contains("correct: 100.0 passed -> 50.0 passed", "basket.subtracts-the-voucher", "changed grades: 1");
    }

    @Test
    void theHandoutKeepsItsLayoutAfterTheLabWasImportedAnew() throws Exception {
        Programs.require("git");
        Release release = new Release("1.3.0");
        unpack(release, "imported.zip");
        Files.copy(release.file("handout.bundle"), folder.resolve("handout.bundle"));
        instructor.git("clone --branch learner handout.bundle ada");
        Path old = folder.resolve("course/labs/till");
        Path project = Files.createDirectories(folder.resolve("till/resources")).getParent();
        Files.copy(
                old.resolve("tests/src/main/resources/gossipkit/tests/till/resources/prices.txt"),
                project.resolve("resources/prices.txt"));
        for (String module : List.of("tests", "solution")) {
            for (Path file : CourseFolder.files(old.resolve(module + "/src/main/java"))) {
                Files.writeString(
                        project.resolve(file.getFileName()),
                        Files.readString(file)
                                .replaceAll("package .*;", "package shop;")
                                .replaceAll("@gossipkit\\S+", ""));
            }
        }
        instructor.kit(0, "lab import till till --update --course course");
        assertThat(old.resolve("starter/Basket.java")).content().contains("package shop;");
        WorkingFolder learner = new WorkingFolder(folder.resolve("ada"));

        instructor.kit(0, "handout ada --update --course course");

        assertThat(learner.git("diff --name-only origin/learner -- exercise/src/main/java/gossipkit/exercise"))
                .isEmpty();
        assertThat(learner.git("ls-files"))
                .contains("exercise/till/README.md", "tests/till/BasketTest.java")
                .doesNotContain("VoucherTest", "projects.json");
        assertThat(learner.run(0, List.of("grading/kit", "grade", "till"))).contains("passed: 75.0 of 100");
    }

    @Test
    void anUpdateOfTheLabKeepsItsChecksScoresAndHints() throws Exception {
        unpack(Release.latest(), "imported.zip");

        assertThat(instructor.kit(0, "lab import till --update --course course"))
                .doesNotContain("New check", "In no task");
        instructor.kit(0, "batch submissions --out results --no-mutants --jobs 1" + TILL);

        assertSameColumns("results/grades.csv", 8);
        assertKeepsLines("results/reports/fails-shown/report.txt", "    hint ");
    }

    /** The learners are on time, within the grace, two days late, too late, and within an extension. */
    @Test
    void clonesGetTheBetterOfTheirPunctualAndTheirLateMark() throws Exception {
        // The last release in which a late commit replaced a better one.
        unpack(new Release("1.9.0"), "clones.zip");
        settleWhoseCommitsTheyAre();
        Map<String, String> best = marksIn(recorded.resolve("late"));
        marksIn(recorded.resolve("at-deadline"))
                .forEach((learner, mark) -> best.merge(
                        learner, mark, BinaryOperator.maxBy(Comparator.comparing(one -> new BigDecimal("0" + one)))));

        assertThat(regradeClones("late")).containsPattern("Dee Lane: no mark -> .*the best accepted commit counts");

        assertThat(marksIn(folder.resolve("late"))).isEqualTo(withAuthorsRow(best));
    }

    @Test
    void clonesWhoseCommitsMayBeTheInstructorsLoseTheirMarksWithANotice() throws Exception {
        unpack(Release.latest(), "clones.zip");

        assertThat(regradeClones("at-deadline"))
                .containsPattern("Ada Byron: 95.0 passed -> no mark.* the reference \\(rule 11\\)")
                .containsPattern("Bob Kahn: 83.3 passed -> no mark.* another team has too \\(rule 11\\)")
                .contains("no mark for 5 learners", ".handouts");
    }

    @Test
    void clonesGetTheSameMarksAtTheDeadline() throws Exception {
        unpack(Release.latest(), "clones.zip");
        settleWhoseCommitsTheyAre();

        assertThat(regradeClones("at-deadline")).contains("differ from the last run: 0");

        assertThat(marksIn(folder.resolve("at-deadline")))
                .containsEntry("Cy Young", "100.0")
                .isEqualTo(withAuthorsRow(marksIn(recorded.resolve("at-deadline"))));
    }

    /** One author, whom the roster lacks, has made all recorded commits, and the recorded course names no handout. */
    private void settleWhoseCommitsTheyAre() throws Exception {
        instructor.kit(0, "handout handout" + TILL);
        Files.writeString(folder.resolve("roster.csv"), "Learner,learner\n", StandardOpenOption.APPEND);
    }

    /** That author has no clone, and so no mark. */
    private static Map<String, String> withAuthorsRow(Map<String, String> marks) {
        Map<String, String> all = new HashMap<>(marks);
        all.put("Learner", "");
        return all;
    }

    /** The results folder has kept the adjustments, and whether to grade at the deadline. */
    private String regradeClones(String results) throws Exception {
        String screen =
                instructor.kit(0, "batch clones --roster roster.csv --no-mutants --jobs 1 --out " + results + TILL);
        assertThat(screen).contains("come from another version");
        return screen;
    }

    private static Map<String, String> marksIn(Path results) throws IOException {
        return columns(results.resolve("final.csv"), 4).stream()
                .skip(1)
                .collect(Collectors.toMap(row -> row.get(0), row -> row.get(3)));
    }

    /** Deletes the release's files first, so that they cannot pass for this kit's. */
    private void assertReportKeepsItsKeys(int exitCode, String options) throws Exception {
        for (String file : REPORT_FILES) {
            Files.delete(folder.resolve(file));
        }

        instructor.kit(exitCode, "report --with-pit --out report" + options + TILL);

        for (String file : REPORT_FILES) {
            assertThat(Fields.of(folder.resolve(file))).as(file).containsAll(Fields.promisedBy(recorded.resolve(file)));
        }
    }

    private void unpack(Release release, String zip) throws IOException {
        release.unpack(zip, "", folder);
        release.unpack(zip, "", recorded);
    }

    private void assertKeepsLines(String file, String prefix) throws IOException {
        assertThat(Files.readAllLines(recorded.resolve(file)))
                .filteredOn(line -> line.startsWith(prefix))
                .isNotEmpty()
                .isSubsetOf(Files.readAllLines(folder.resolve(file)));
    }

    /** Compares only the first columns, since remarks may be reworded and columns added. */
    private void assertSameColumns(String table, int count) throws IOException {
        assertThat(columns(folder.resolve(table), count)).as(table).isEqualTo(columns(recorded.resolve(table), count));
    }

    private static List<List<String>> columns(Path table, int count) throws IOException {
        return Files.readAllLines(table).stream()
                .map(row -> Stream.of(row.split(",", -1)).limit(count).toList())
                .toList();
    }

    private static JsonNode json(Path root, String file) throws IOException {
        return new JsonMapper().readTree(root.resolve(file).toFile());
    }

    private static JsonNode history(Path root) throws IOException {
        return json(root, "report/till/history.json").get("reports");
    }

    private static List<String> outcomes(Path root, String submission) throws IOException {
        JsonNode report = json(root, "results/reports/" + submission + "/report.json");
        return report.get("items").findParents("outcome").stream()
                .map(check -> check.get("id") + " " + check.get("outcome"))
                .toList();
    }
}
