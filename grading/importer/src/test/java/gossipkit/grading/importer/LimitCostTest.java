package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.importer.migration.CourseMigration;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A limit grades speed only if the teacher does, and costs only the test or the row that hits it. */
@Tag("ci")
class LimitCostTest {

    private static final String CARD = """
            id: ruler
            title: Ruler
            passMark: 50
            exercise:
              class: Ruler
              imported:
                files: {learner: [Ruler.java], tests: [Tests.java]}
                limitFactor: %d
                %s
              items:
                ruler: {class: RulerTest, category: Core, points: 50, byRow: {rows: 4}}
                old: {class: Tests, category: Core, points: 50}
            """;
    private static final String TESTS = """
            import org.junit.jupiter.api.Assertions;
            import org.junit.jupiter.api.Test;
            import org.junit.jupiter.api.Timeout;
            import org.junit.jupiter.params.ParameterizedTest;
            class RulerTest {
                @Test void plain() { Ruler.draw(10); }
                @Test @Timeout(value = 5, unit = java.util.concurrent.TimeUnit.MILLISECONDS)
                void timed() { Ruler.draw(10); }
                @Test @Timeout(30) void guarded() { Ruler.draw(10); }
                @Test void asserted() { quickly(); }
                void quickly() { Assertions.assertTimeout(java.time.Duration.ofMillis(5), () -> Ruler.draw(10)); }
                @ParameterizedTest @org.junit.jupiter.params.provider.ValueSource(ints = {0, 1, 2, 3})
                void rows(int n) { Ruler.draw(n); }
            }
            public class Tests { @org.junit.Test(timeout = 5) public void timed() { Ruler.draw(10); } }
            """;
    private static final String RULER = "class Ruler { static void draw(int n) { %s } }";
    private static final String LOOP = "for (int i = 0; n == 10 && i < %d; i++) {}";

    @TempDir
    Path folder;

    private Lab lab(int factor, String key, int stepsOfReference) {
        OutputFolder.writeFile(folder.resolve("lab.yaml"), CARD.formatted(factor, key));
        OutputFolder.writeFile(folder.resolve("project/Ruler.java"), RULER.formatted(LOOP.formatted(stepsOfReference)));
        OutputFolder.writeFile(folder.resolve("project/Tests.java"), TESTS);
        return ProjectBuild.lab(new ProjectFolder(folder).sources(), JavaRelease.DEFAULT);
    }

    private static SubjectSources sources(String name, Lab lab, String body) {
        return new SubjectSources(name, lab, new TreeMap<>(Map.of("Ruler.java", RULER.formatted(body))));
    }

    private static List<CheckReport> failures(LoadedSubject subject) {
        try (subject) {
            return ItemReport.failures(new Grader(CheckCatalogue.of(subject.lab()), SuiteSettings.outcomesOnly())
                    .grade(subject, 1, Optional.empty())
                    .items());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ada, 2, strictLimits: false, 1, ruler.timed ruler.asserted old.timed",
        "ada, 1, strictLimits: true, 1, ruler.timed ruler.asserted old.timed ruler.plain",
        "ada, 2, strictLimits: false, 1500000, ruler.timed ruler.asserted old.timed",
        "ada, 2, strictLimits: true, 1, ruler.timed ruler.asserted old.timed ruler.plain",
        "mutant:slow, 1, '', 1, ruler.timed ruler.asserted old.timed ruler.plain ruler.guarded"
    })
    void slowCodeFailsOnlyWhereSpeedIsGraded(String name, int factor, String key, int stepsOfReference, String stopped)
            throws Ungradable {
        SubjectSources slow = sources(name, lab(factor, key, stepsOfReference), LOOP.formatted(25_000_000));

        assertThat(failures(new Subjects().load(slow)))
                .allMatch(CheckReport::hitLimit)
                .extracting(CheckReport::id)
                .containsExactlyInAnyOrder(stopped.split(" "));
    }

    @Test
    @Tag("weekly")
    void anUpdateWritesWhatHeldForTheEarlierReference() {
        CourseFolder course = new CourseFolder(folder.resolve("course"));
        LabImport importer = new LabImport(course, "ruler", alone -> 0, progress -> {});
        ImportOptions none = SampleExercise.DEFAULTS;
        lab(1, "", 1);
        importer.from(folder.resolve("project"), none);
        String card = TextFile.read(course.card("ruler"));
        assertThat(card).contains("strictLimits: false");
        OutputFolder.writeFile(course.settings(), "");
        OutputFolder.writeFile(
                course.card("ruler"),
                card.replace("strictLimits: false", "").replace("limitFactor: 1", "limitFactor: 2"));

        lab(1, "", 1_500_000);
        new CourseMigration(course, notice -> {}).run();
        importer.update(Optional.of(folder.resolve("project")), none);

        assertThat(TextFile.read(course.card("ruler"))).contains("strictLimits: true");
    }

    @Test
    void aLoopThatFillsTheMemoryCostsOnlyItsRows() throws Ungradable {
        assertTwoRowsEarn("var line = new StringBuilder(); while (n < 2) { line.append('*'); }");
    }

    @Test
    @Tag("weekly")
    void aLoopThatUsesUpTheTimeCostsOnlyItsRows() throws Ungradable {
        assertTwoRowsEarn("String line = null; while (n < 2) { line += '*'; }");
    }

    @Test
    void runningOutOfMemoryIsALimit() throws Ungradable {
        String body = "if (n == 0) { long[] all = new long[Integer.MAX_VALUE]; }";
        Lab lab = lab(1, "", 1);

        assertThat(failuresInSandbox(lab, body)).singleElement().matches(CheckReport::hitLimit);
        assertThat(failures(new Subjects().load(sources("ada", lab, body))))
                .singleElement()
                .matches(CheckReport::hitLimit);
    }

    private void assertTwoRowsEarn(String body) throws Ungradable {
        assertThat(failuresInSandbox(lab(1, "", 1), body))
                .allMatch(CheckReport::hitLimit)
                .extracting(CheckReport::earningRows)
                .containsExactly(2);
    }

    private static List<CheckReport> failuresInSandbox(Lab lab, String body) throws Ungradable {
        try (CheckSandbox sandbox = new CheckSandbox(lab)) {
            LinkedSubject linked = new LinkedSubject(
                    new Subjects().compile(sources("ada", lab, body)), Optional.of(sandbox.open(new Budget())));
            return failures(new LoadedSubject("ada", lab, linked));
        }
    }
}
