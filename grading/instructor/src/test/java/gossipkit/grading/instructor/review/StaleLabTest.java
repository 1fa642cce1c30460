package gossipkit.grading.instructor.review;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.instructor.authoring.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A copy of the lab {@code versions} in which one file is out of date: the review names that file and the line. */
@Tag("ci")
class StaleLabTest {

    private static final Lab LAB = Labs.of("versions");
    private static final String README = "exercise/versions/README.md";
    private static final String STARTER = "exercise/src/main/java/gossipkit/exercise/versions/VersionedRegister.java";
    private static final String REFERENCE = "solution/src/main/java/gossipkit/solution/versions/VersionedRegister.java";
    private static final String CARD = "tests/src/main/resources/gossipkit/tests/versions/lab.yaml";

    @TempDir
    private Path root;

    private KitFolder kit;

    @BeforeEach
    void copyTheLab() throws IOException {
        kit = new KitFolder(root);
        KitFolder real = Checkout.KIT;
        for (Path folder : List.of(
                real.instructions(LAB),
                real.exercise(LAB),
                real.solution(LAB),
                real.diffs(LAB),
                real.card(LAB).getParent(),
                Checkout.path("tests/src/main/java/gossipkit/tests/versions"))) {
            for (Path file : CodeSources.filesIn(folder).values()) {
                OutputFolder.writeFile(root.resolve(real.root().relativize(file)), Files.readString(file));
            }
        }
    }

    /** Replaces the first match, and returns the place as a flaw names it. */
    private String edit(String file, String regex, String replacement) {
        LabFileText before = LabFileText.read(root.resolve(file));
        int line = before.lineAt(before.matches(Pattern.compile(regex)).get(0).start());
        OutputFolder.writeFile(before.path(), before.text().replaceFirst(regex, replacement));
        return file + ":" + line + ": ";
    }

    private List<String> flaws(Finding finding) {
        assertThat(finding.kept()).isFalse();
        return finding.flaws().stream().map(flaw -> flaw.describe(root)).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            compare .10 points.; compare (15 points); lab.yaml says: ### Task 1: compare (10 points)
            `compare` . Basic; `compare` | Hard; lab.yaml says: | 1 | `compare` | Basic | 10 |
            Rules\\sthat\\scount:\\s.C1..#c1.; Rules that count: [E1](#e1); name these rules: [C1](#c1)
            .C1..#c1.; [C9](#c9); lab.yaml has no rule C9
            you need 70; you need 60; lab.yaml has the pass mark 70
            plan 3 hours; plan 2 hours; lab.yaml has the hours 3 and 5
            ..DEBRIEF.md.; ](AFTER.md); there is no file AFTER.md
            """)
    void instructionsThatDifferFromTheCard(String regex, String replacement, String message) {
        String place = edit(README, regex, replacement);

        assertThat(flaws(InstructionsReview.review(kit, LAB, Optional.of(CheckCatalogue.of(LAB)))))
                .anySatisfy(flaw -> assertThat(flaw).startsWith(place).contains(message));
    }

    @Test
    void aStarterWhoseExceptionNamesAnotherMethodAlsoWithWindowsLineEnds() throws IOException {
        String place = edit(STARTER, "TODO 1: compare\"", "TODO 1: order\"");
        Files.writeString(
                root.resolve(STARTER), Files.readString(root.resolve(STARTER)).replace("\n", "\r\n"));

        assertThat(flaws(StarterReview.review(kit, LAB)))
                .containsExactly(place + "name this method: \"TODO 1: compare\"");
    }

    @Test
    void aStarterThatLacksAMethodOfTheInterfaceIsNoFaultOfTheGrader() {
        edit(STARTER, "@Override\\s+public Order compare", "public Order order");
        Subjects subjects = new Subjects(kit);
        Equipment equipment =
                new Equipment(subjects, subjects, null, CheckCatalogue::of, SuiteSettings.outcomesOnly(), List::of);
        List<Finding> findings = new ArrayList<>();

        assertThat(new LabReview(equipment, LAB, findings::add, what -> {}).runQuickly(1))
                .isFalse();
        assertThat(findings.stream()
                        .flatMap(finding -> finding.flaws().stream())
                        .map(flaw -> flaw.describe(root)))
                .singleElement()
                .asString()
                .matches(Pattern.quote(STARTER) + ":\\d+: .*does not override abstract method compare.*");
    }

    @Test
    void aMutantThatDoesNotFitTheReference() {
        edit(REFERENCE, "(?s)\\{.*", "{}");
        KnownMutant mutant = new KnownMutants(kit).known("last-writer-wins");

        assertThat(flaws(new MutantsReview(new Subjects(kit), LAB).review(() -> List.of(mutant), what -> {})))
                .singleElement()
                .asString()
                .contains("versions/last-writer-wins.diff:", "mutants --lab versions --refresh")
                .containsPattern("diff:\\d+: no longer fits VersionedRegister.java: nothing there reads .*; run ");
    }

    @Test
    void aCardWhoseHintsAndChecksDiffer() {
        Map<String, List<String>> hints = new TreeMap<>(LAB.hints());
        hints.put("compare.gone", List.of("one"));
        hints.put("compare.null-is-refused", List.of("one", "two"));

        assertThat(flaws(LabYamlReview.review(kit, CheckCatalogue.of(changed(LAB.exercise(), hints)))))
                .satisfiesExactly(
                        flaw -> assertThat(flaw).startsWith(CARD).contains("null-is-refused needs three"),
                        flaw -> assertThat(flaw).startsWith(CARD).endsWith("there is no check compare.gone"));
    }

    @Test
    void aCheckWhoseRuleTheCardLacks() {
        Part part = LAB.exercise();
        Part withoutTheFirstRule = new Part(
                part.className(),
                part.type(),
                part.constructor(),
                part.rules().subList(1, part.rules().size()),
                part.items(),
                part.statedPoints(),
                part.queries(),
                part.calls(),
                part.view(),
                part.determinism(),
                part.imported());

        assertThat(flaws(CheckClassesReview.review(kit, changed(withoutTheFirstRule, LAB.hints()))))
                .anyMatch(flaw -> flaw.matches(".*/CompareChecks.java:\\d+: lab.yaml has no rule C1"));
    }

    private static Lab changed(Part exercise, Map<String, List<String>> hints) {
        return new Lab(
                LAB.id(),
                LAB.place(),
                LAB.title(),
                LAB.hours(),
                LAB.passMark(),
                exercise,
                LAB.bonus(),
                LAB.simulation(),
                LAB.over(),
                LAB.guarantees(),
                LAB.classicMistakes(),
                LAB.essential(),
                hints,
                LAB.clauses(),
                LAB.page(),
                CourseTerms.NONE,
                JavaRelease.DEFAULT);
    }

    @Test
    void aQuizWhoseKeyAnswersAnotherQuestion() {
        edit("exercise/versions/QUIZ.md", "## 2\\. .*", "## 2. Something else");

        assertThat(flaws(QuizReview.review(kit, LAB)))
                .singleElement()
                .asString()
                .contains("quiz-answers.json: ", "2. Something else");
    }

    @Test
    void aWorkedExampleThatShowsAnotherResult() {
        OutputFolder.writeFile(root.resolve(README), """
                # A page

                ```java example
                var a = new VersionedRegister("a");
                a.compare(Context.empty(), Context.empty()); // => EQUAL
                ```

                ```java example
                List.of("x").size(); // => 2
                ```
                """);

        assertThat(flaws(UnitTestsReview.review(kit, LAB))).containsExactly(README + ":9: expected: <2> but was: <1>");
    }

    @Test
    void aUnitTestThatUsesAClassThatIsGone() {
        String file = "solution/src/test/java/gossipkit/solution/versions/OldTest.java";
        OutputFolder.writeFile(
                root.resolve(file), "package gossipkit.solution.versions;\nclass OldTest { Gone gone; }");

        assertThat(flaws(UnitTestsReview.review(kit, LAB)))
                .singleElement()
                .asString()
                .startsWith(file + ":2: cannot find symbol");
    }

    @Test
    void aLabMayLackQuizDebriefHuntAndExampleTest() throws IOException {
        Files.delete(kit.instructions(LAB).resolve("QUIZ.md"));
        Files.delete(kit.instructions(LAB).resolve("DEBRIEF.md"));
        edit(README, "(?s)```java\n.*", "");
        Subjects subjects = new Subjects(kit);
        Equipment equipment = new Equipment(subjects, subjects, null, null, null, null);

        assertThat(List.of(
                        QuizReview.review(kit, LAB),
                        new DebriefReview(equipment, LAB).review(),
                        new HuntReview(equipment, LAB).review(1, what -> {}),
                        new ExampleTestReview(subjects, LAB).review(null)))
                .allMatch(finding -> finding.kept() && finding.detail().startsWith(LabReview.NONE));
    }
}
