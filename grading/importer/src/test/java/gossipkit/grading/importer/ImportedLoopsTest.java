package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** If a method of an imported lab hits a limit, each task still gets the same points as when it is graded alone. */
class ImportedLoopsTest {

    private static final long SEED = 1;
    private static final String CARD = """
            id: ruler
            title: Ruler
            passMark: 50
            exercise:
              class: Ruler
              imported:
                files: {learner: [Ruler.java], tests: [Tests.java]}
                strictLimits: false
              items:
                wide: {class: WideTest, category: Core, points: 40}
                narrow: {class: NarrowTest, category: Core, points: 30}
                mixed: {class: MixedTest, category: Core, points: 30}
            """;
    private static final String TESTS = """
            import org.junit.jupiter.api.Test;
            import org.junit.jupiter.api.Timeout;
            @Timeout(value = 60, unit = java.util.concurrent.TimeUnit.MILLISECONDS) abstract class Timed {}
            class WideTest extends Timed {
                @Test void left() { Ruler.left(9); }
                @Test void right() { Ruler.right(9); }
                @Test void marks() { Ruler.marks(9); }
                @Test void empty() { Ruler.marks(0); }
            }
            class NarrowTest extends Timed {
                @Test void both() { Ruler.left(1); Ruler.right(1); }
            }
            class MixedTest extends Timed {
                @Test void left() { Ruler.left(1); }
                @Test void right() { Ruler.right(0); }
            }
            """;
    private static final String RULER = """
            class Ruler {
                static java.util.List<long[]> kept = new java.util.ArrayList<>();
                static int left(int n) { /* left */ return marks(n); }
                static int right(int n) { /* right */ return -marks(n); }
                static int marks(int n) { /* marks */ return n; }
            }
            """;
    private static final String SLOW = "for (int i = 0; i < n * 20_000_000; i++) {}";
    private static final String ENDLESS = "while (n > 0) {}";
    private static final String FILLS_MEMORY = "for (int i = 0; i < n * 150; i++) { kept.add(new long[125_000]); }";

    private static Lab lab;

    @BeforeAll
    static void build(@TempDir Path folder) {
        OutputFolder.writeFile(folder.resolve("lab.yaml"), CARD);
        OutputFolder.writeFile(folder.resolve("project/Ruler.java"), RULER);
        OutputFolder.writeFile(folder.resolve("project/Tests.java"), TESTS);
        lab = ProjectBuild.lab(new ProjectFolder(folder).sources(), JavaRelease.DEFAULT);
    }

    @Test
    void aKnownLoopCutsNoTestWithATimeoutShort() throws Ungradable {
        try (LoadedSubject subject = new Subjects().load(planted("marks", SLOW))) {
            assertThat(ItemReport.failures(grade(subject, Optional.empty())))
                    .allMatch(CheckReport::hitLimit)
                    .extracting(CheckReport::id)
                    .containsExactlyInAnyOrder("wide.left", "wide.right", "wide.marks");
        }
    }

    static Stream<Arguments> plantings() {
        return Stream.of(
                Arguments.of("left", ENDLESS), Arguments.of("right", FILLS_MEMORY), Arguments.of("marks", SLOW));
    }

    @ParameterizedTest
    @MethodSource("plantings")
    @Tag("weekly")
    void eachTaskHasTheSamePointsAloneAndInAnyOrder(String method, String loop) throws Ungradable {
        CompiledSubject compiled = new Subjects().compile(planted(method, loop));
        List<Item> tasks = new ArrayList<>(lab.items());
        Collections.shuffle(tasks, new Random(SEED + (method + loop).hashCode()));
        try (CheckSandbox sandbox = new CheckSandbox(lab);
                LoadedSubject inOrder = load(compiled, sandbox);
                LoadedSubject shuffled = load(compiled, sandbox)) {
            List<ItemReport> whole = grade(inOrder, Optional.empty());
            assertThat(ItemReport.failures(whole)).anyMatch(CheckReport::hitLimit);
            for (Item task : tasks) {
                try (LoadedSubject alone = load(compiled, sandbox)) {
                    assertThat(pointsOf(task, whole))
                            .as(task.id())
                            .isEqualTo(pointsOf(task, grade(alone, Optional.of(task))))
                            .isEqualTo(pointsOf(task, grade(shuffled, Optional.of(task))));
                }
            }
        }
    }

    private static SubjectSources planted(String method, String loop) {
        return new SubjectSources(
                "ada", lab, new TreeMap<>(Map.of("Ruler.java", RULER.replace("/* " + method + " */", loop))));
    }

    private static LoadedSubject load(CompiledSubject compiled, CheckSandbox sandbox) {
        Budget budget = new Budget();
        return new LoadedSubject(
                "ada", lab, Isolation.NONE, sandbox.start(compiled, lab.exercise(), budget), Bonus.none(), budget);
    }

    private static List<ItemReport> grade(LoadedSubject subject, Optional<Item> task) {
        return new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                .grade(subject, SEED, task)
                .items();
    }

    private static Points pointsOf(Item task, List<ItemReport> items) {
        return items.stream()
                .filter(one -> one.item().equals(task))
                .findFirst()
                .orElseThrow()
                .points();
    }
}
