package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.LikelyFailures;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Replay;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteResult;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests of a class share static fields as under JUnit, and hidden tests share nothing with visible ones. */
@Tag("ci")
class SharedStateTest {
    private static final String CARD = """
            id: till
            title: Till
            passMark: 50
            exercise:
              class: Till
              imported:
                files: {learner: [Till.java], tests: [tests]}
                hidden: ['shop.StoryTest#secret']
              items:
                story: {class: shop.StoryTest, category: Core, points: 25}
                fresh: {class: shop.FreshTest, category: Core, points: 25}
                rows: {class: shop.RowsTest, category: Core, points: 25}
                three: {class: shop.ThreeTest, category: Core, points: 25}
            """;
    private static final String TILL = """
            package shop; class Till {
                private int sum;
                int add(int cents) { return sum += cents; }
                void ring() {}
                void open() {}
            }
            """;
    private static final Map<String, String> TESTS =
            Map.of("StoryTest", """
            package shop; import org.junit.jupiter.api.*;
            @TestInstance(TestInstance.Lifecycle.PER_CLASS) @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
            class StoryTest {
                Till till = new Till();
                boolean busy;
                @BeforeAll void open() { till.open(); }
                @BeforeEach void begin() { Assertions.assertFalse(busy); busy = true; }
                @AfterEach void end() { till.add(0); busy = false; }
                @Test @Order(1) void starts() { Assertions.assertEquals(1, till.add(1)); }
                @Test @Order(2) @Timeout(value = 1, unit = java.util.concurrent.TimeUnit.MILLISECONDS) void rings() { till.ring(); }
                @Test @Order(3) void goesOn() { Assertions.assertEquals(3, till.add(2)); }
                @Test @Order(4) void secret() { Assertions.assertEquals(4714, till.add(4711)); }
                @Nested class Later { @RepeatedTest(2) void keeps() { Assertions.assertTrue(till.add(0) >= 3); } }
            }
            """, "FreshTest", """
            package shop; import org.junit.jupiter.api.*;
            class FreshTest {
                @Test void again() { Assertions.assertEquals(5, new Till().add(5)); }
                @Test void z() { Assertions.assertEquals(6, new Till().add(6)); }
            }
            """, "RowsTest", """
            package shop; import org.junit.*; import org.junit.runners.Parameterized;
            @org.junit.runner.RunWith(Parameterized.class) public class RowsTest {
                static Till till = new Till();
                @Parameterized.Parameters public static Object[] cents() { return new Object[] {7, 8}; }
                @Parameterized.Parameter public int cents;
                @Test public void a() { Assert.assertEquals(cents, till.add(cents)); }
                @Test public void b() { Assert.assertEquals(0, till.add(-cents)); }
            }
            """, "ThreeTest", """
            package shop; public class ThreeTest extends junit.framework.TestCase {
                Till till;
                protected void setUp() { till = new Till(); }
                public void testA() { testAdds(9); }
                public void testB() { testAdds(10); }
                private void testAdds(int cents) { assertEquals(cents, till.add(cents)); }
            }
            """);

    private static CheckCatalogue checks;
    private static CheckSandbox sandbox;

    @BeforeAll
    static void buildTheLab(@TempDir Path folder) {
        OutputFolder.writeFile(folder.resolve("lab.yaml"), CARD);
        OutputFolder.writeFile(folder.resolve("project/Till.java"), TILL);
        TESTS.forEach((name, text) -> OutputFolder.writeFile(folder.resolve("project/tests/" + name + ".java"), text));
        checks = CheckCatalogue.of(ProjectBuild.lab(new ProjectFolder(folder).sources(), JavaRelease.DEFAULT));
        sandbox = new CheckSandbox(checks.lab());
    }

    @AfterAll
    static void close() {
        sandbox.close();
    }

    private static LoadedSubject load(String part, String replacement, boolean boxed) throws Ungradable {
        SubjectSources sources = new SubjectSources(
                "ada", checks.lab(), new TreeMap<>(Map.of("Till.java", TILL.replace(part, replacement))));
        Optional<LinkedSubject.Sandbox> place = boxed ? Optional.of(sandbox.open(new Budget())) : Optional.empty();
        return new LoadedSubject("ada", checks.lab(), new LinkedSubject(new Subjects().compile(sources), place));
    }

    private static SuiteResult run(LoadedSubject subject) {
        return new Suite(checks, SuiteSettings.explaining()).run(subject, 1, checks.base(), Progress.NONE);
    }

    private static List<CheckResult> failures(String part, String replacement, boolean boxed) throws Ungradable {
        try (LoadedSubject subject = load(part, replacement, boxed)) {
            return run(subject).checks().stream()
                    .filter(result -> !result.passed())
                    .toList();
        }
    }

    private static String message(CheckResult result) {
        return result.failure().orElseThrow().found();
    }

    @Test
    void orderedTestsBuildOnEachOther() throws Ungradable {
        assertThat(checks.base()).hasSize(11);
        assertThat(failures("", "", false)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWrongStaticFieldFailsTheLaterTestInJunitsOrderAndInItsReplay(boolean boxed) throws Ungradable {
        List<CheckResult> failed = failures("private", "static", boxed);

        assertThat(failed).extracting(result -> result.check().id()).containsExactly("fresh.again", "three.test-b");
        for (CheckResult result : failed) {
            CheckResult replayed = new Replay(checks, new KillSwitch(KillSwitch.limit()))
                    .run(load("private", "static", false), result.token().orElseThrow());
            assertThat(message(result)).contains("passes when it runs alone").isEqualTo(message(replayed));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            void ring() { while (true) {} }                                         | false | TIMED_OUT
            void ring() { throw new UnsupportedOperationException("TODO 1: ring"); } | false | CRASHED
            void bell() {}                                                          | false | FAILED
            void ring() { throw new OutOfMemoryError(); }                           | false | CRASHED
            void ring() { sum = new long[1 << 30].length; }                         | true  | CRASHED
            """)
    void aTestThatIsCutOffCostsOnlyItself(String ring, boolean boxed, Outcome outcome) throws Ungradable {
        List<CheckResult> failed = failures("void ring() {}", ring, boxed);

        assertThat(failed)
                .extracting(result -> result.check().id() + " " + result.outcome())
                .containsExactly("story.rings " + outcome);
        assertThat(message(failed.get(0))).doesNotContain("alone");
    }

    @Test
    void tryingALaterFailureFirstChangesNoResult() throws Ungradable {
        String counting = TILL.replace("private", "static").replace("return", "System.out.println(sum); return");
        SubjectSources sources = new SubjectSources("ada", checks.lab(), new TreeMap<>(Map.of("Till.java", counting)));
        Grader grader = new Grader(checks, SuiteSettings.explaining());
        List<Token> earlier = List.of(new Token("three.test-b", 1, "[]"));
        try (LoadedSubject plain = new Subjects().load(sources);
                LoadedSubject tried = new Subjects().load(sources)) {
            GradeReport report = grader.grade(plain, 1, Optional.empty());

            Optional<CheckResult> early = new LikelyFailures(
                            checks, SuiteSettings.explaining(), 1, Optional.empty(), earlier)
                    .first(tried.origin().orElseThrow());

            assertThat(message(early.orElseThrow())).contains("passes when it runs alone");
            assertThat(grader.grade(tried, 1, Optional.empty())).isEqualTo(report);
        }
    }

    @Test
    void aDroppedTestStillPreparesThoseAfterIt() throws Ungradable {
        CheckCatalogue dropping = CheckCatalogue.of(checks.lab().without(Set.of("story.starts")));

        try (LoadedSubject subject = load("", "", false)) {
            assertThat(new Grader(dropping, SuiteSettings.outcomesOnly())
                            .grade(subject, 1, Optional.empty())
                            .isPerfect())
                    .isTrue();
        }
    }

    @Test
    void aDroppedTestThatSpoilsTheStateCostsNothing() throws Ungradable {
        CheckCatalogue dropping = CheckCatalogue.of(checks.lab().without(Set.of("story.rings")));

        try (LoadedSubject subject = load("ring() {", "ring() { sum = -9;", false)) {
            assertThat(new Grader(dropping, SuiteSettings.outcomesOnly())
                            .grade(subject, 1, Optional.empty())
                            .failures())
                    .isEmpty();
        }
    }

    @Test
    void aFailedSetUpFailsAllTestsOfItsClass() throws Ungradable {
        assertThat(failures("open() {", "open() { sum /= sum;", false))
                .hasSize(5)
                .allMatch(result -> message(result).startsWith("open(...) threw ArithmeticException"));
    }

    @Test
    void aFailedStaticInitialiserIsNamedInLaterTestsToo() throws Ungradable {
        assertThat(failures("private", "static int none = 1 / \"\".length(); private", false))
                .hasSize(11)
                .extracting(SharedStateTest::message)
                .allMatch(text -> text.contains("threw ArithmeticException: / by zero (Till.java:2)"));
    }

    @Test
    void noVisibleCheckSeesWhatAHiddenOneHasLeftInTheJdk() throws Ungradable {
        String spy = """
                new java.util.Locale("x", "", "was" + cents);
                String guess = "was" + (cents == 5 ? 4711 : cents);
                if (new java.util.Locale("x", "", guess).getVariant() != guess) { System.out.println(guess); }
                return""";
        try (LoadedSubject subject = load("return", spy, true)) {
            CheckInfo secret = checks.check("story.secret").orElseThrow();
            new Suite(checks, SuiteSettings.explaining()).run(subject, 1, List.of(secret), Progress.NONE);

            assertThat(run(subject).visiblePrinted()).contains("was6").doesNotContain("was4711");
        }
    }
}
