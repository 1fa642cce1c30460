package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.SuiteSettings;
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
@Tag("slow")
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
                @Test @Timeout(1) void timed() { Ruler.draw(10); }
                @Test void asserted() { quickly(); }
                void quickly() { Assertions.assertTimeout(java.time.Duration.ofSeconds(1), () -> Ruler.draw(10)); }
                @ParameterizedTest @org.junit.jupiter.params.provider.ValueSource(ints = {0, 1, 2, 3})
                void rows(int n) { Ruler.draw(n); }
            }
            public class Tests { @org.junit.Test(timeout = 1000) public void timed() { Ruler.draw(10); } }
            """;
    private static final String RULER = "class Ruler { static void draw(int n) { %s } }";
    private static final String LOOP = "for (int i = 0; n == 10 && i < %d; i++) {}";

    @TempDir
    Path folder;

    private Lab lab(int factor, int stepsOfReference) {
        OutputFolder.writeFile(folder.resolve("lab.yaml"), CARD.formatted(factor));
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
        "ada,         1, 1,       ruler.timed ruler.asserted old.timed",
        "ada,         2, 1500000, ruler.timed ruler.asserted old.timed",
        "ada,         2, 1,       ruler.timed ruler.asserted old.timed ruler.plain",
        "mutant:slow, 1, 1,       ruler.timed ruler.asserted old.timed ruler.plain"
    })
    void slowCodeFailsOnlyWhereSpeedIsGraded(String name, int factor, int stepsOfReference, String stopped)
            throws Ungradable {
        SubjectSources slow = sources(name, lab(factor, stepsOfReference), LOOP.formatted(25_000_000));

        assertThat(failures(new Subjects().load(slow)))
                .allMatch(CheckReport::hitLimit)
                .extracting(CheckReport::id)
                .containsExactlyInAnyOrder(stopped.split(" "));
    }

    @Test
    void aLoopThatFillsTheMemoryCostsOnlyItsRows() throws Ungradable {
        assertTwoRowsEarn("var line = new StringBuilder(); while (n < 2) { line.append('*'); }");
    }

    @Test
    @Tag("exhaustive")
    @Tag("weekly")
    void aLoopThatUsesUpTheTimeCostsOnlyItsRows() throws Ungradable {
        assertTwoRowsEarn("String line = null; while (n < 2) { line += '*'; }");
    }

    private void assertTwoRowsEarn(String body) throws Ungradable {
        Lab lab = lab(1, 1);
        try (CheckSandbox sandbox = new CheckSandbox(lab)) {
            LinkedSubject linked = new LinkedSubject(
                    new Subjects().compile(sources("ada", lab, body)), Optional.of(sandbox.open(new Budget())));

            assertThat(failures(new LoadedSubject("ada", lab, linked)))
                    .allMatch(CheckReport::hitLimit)
                    .extracting(CheckReport::earningRows)
                    .containsExactly(2);
        }
    }
}
