package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.Replay;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.LearnersView;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Points, messages and replays of a teacher's parameterised class, whose tests run together or each alone. */
@Tag("ci")
@ParameterizedClass
@ValueSource(booleans = {false, true})
class ClassTemplateTest {
    private static final String CARD = """
            id: oven
            title: Oven
            passMark: 50
            exercise:
              class: Oven
              imported:
                files: {learner: [Oven.java], tests: [OvenTest.java]}
                hidden: ['OvenTest#secret']
                isolateTests: %s
                strictLimits: true
              items:
                oven:
                  class: OvenTest
                  category: Core
                  points: 100
                  weights: {heats: 6, cools: 2, bakes: 1, secret: 1}
                  byRow: {heats: 3}
            """;
    private static final String OVEN = """
            class Oven {
                static void open(int level) {}
                static int heat(int level) { return 50 * level; }
                static int cool(int level) { return 0; }
                static boolean hasTray() { return true; }
            }
            """;
    private static final String TEST = """
            import org.junit.jupiter.api.*; import org.junit.jupiter.params.*;
            @ParameterizedClass(name = "level {0}") @org.junit.jupiter.params.provider.ValueSource(ints = {1, 2, 3})
            record OvenTest(int level) {
                @BeforeParameterizedClassInvocation static void open(int level) { Oven.open(level); }
                @Test void heats() { Assertions.assertEquals(50 * level, Oven.heat(level)); }
                @RepeatedTest(value = 2, name = "again") void cools() { Assertions.assertEquals(0, Oven.cool(level)); }
                @Test void bakes() { Assumptions.assumeTrue(Oven.hasTray(), "put a tray in first"); }
                @Test void secret() { Assumptions.assumeTrue(Oven.hasTray(), "4711"); }
            }
            """;

    private final CheckCatalogue checks;

    ClassTemplateTest(boolean isolated, @TempDir Path folder) throws IOException {
        new SampleExercise(folder)
                .with("lab.yaml", CARD.formatted(isolated))
                .with("project/Oven.java", OVEN)
                .with("project/OvenTest.java", TEST);
        checks = CheckCatalogue.of(ProjectBuild.lab(new ProjectFolder(folder).sources(), JavaRelease.DEFAULT));
    }

    private LoadedSubject load(String part, String replacement) throws Ungradable {
        SubjectSources sources = new SubjectSources(
                "ada", checks.lab(), new TreeMap<>(Map.of("Oven.java", OVEN.replace(part, replacement))));
        return new LoadedSubject(
                "ada", checks.lab(), new LinkedSubject(new Subjects().compile(sources), Optional.empty()));
    }

    private GradeReport grade(String part, String replacement) throws Ungradable {
        return new Grader(checks, SuiteSettings.explaining()).grade(load(part, replacement), 1, Optional.empty());
    }

    @Test
    void eachInvocationIsARowThatEarnsPointsAlsoAfterAnEndlessOne() throws Ungradable {
        assertThat(grade("50 * level", "level == 2 ? 0 : 50 * level").score()).hasToString("80.0");
        assertThat(grade("return 50", "while (level == 1) {} return 50").score())
                .hasToString("80.0");
    }

    @Test
    void anEndlessTestCostsOnlyItself() throws Ungradable {
        assertThat(grade("return 0", "while (level == 1) {} return 0").score()).hasToString("80.0");
        assertThat(grade("return true", "while (\"\".isEmpty()) {} return true").score())
                .hasToString("80.0");
    }

    @Test
    void aFailureNamesItsInvocationAndItsRowAlsoInItsReplay() throws Ungradable {
        GradeReport report = grade("return 0", "return level / 3");
        CheckReport failure = report.failures().get(0);
        String found = failure.message().orElseThrow().failure().found();

        assertThat(report.failures()).hasSize(1);
        assertThat(found).endsWith("(at OvenTest.java:6, in the case level 3 > again)");
        assertThat(failure.diagram().orElseThrow().text()).containsOnlyOnce("cool(");
        assertThat(new Replay(checks, new KillSwitch(KillSwitch.limit()))
                        .run(
                                load("return 0", "return level / 3"),
                                Token.parse(failure.replay().orElseThrow()))
                        .failure())
                .hasValueSatisfying(again -> assertThat(again.found()).isEqualTo(found));
    }

    @Test
    void aFailedSetUpOfOneInvocationCostsThatRowOfEachTest() throws Ungradable {
        GradeReport report = grade("open(int level) {", "open(int level) { level /= level - 2;");

        assertThat(report.score()).hasToString("40.0");
        assertThat(report.failures())
                .map(check -> check.message().orElseThrow().failure().found())
                .hasSize(4)
                .allMatch(line -> line.contains("open(...) threw ArithmeticException"))
                .allMatch(line -> line.contains("in the case level 2"));
    }

    @Test
    void theLearnerSeesTheMessageOfAFalseAssumptionUnlessTheTestIsHidden() throws Ungradable {
        GradeReport report = new LearnersView(false, true).of(grade("true", "false"));

        assertThat(report.score()).hasToString("80.0");
        assertThat(report.diagnosis()
                        .firstFailure()
                        .orElseThrow()
                        .first()
                        .message()
                        .orElseThrow()
                        .failure()
                        .found())
                .isEqualTo("the check was skipped: Assumption failed: put a tray in first"
                        + " (at OvenTest.java:7, in the case level 1)");
        assertThat(report.toString()).doesNotContain("4711");
    }
}
