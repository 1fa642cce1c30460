package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.imported.TestClassRun;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class FirstKillTest {
    private static final String JUPITER =
            "import org.junit.jupiter.api.*; @TestMethodOrder(MethodOrderer.MethodName.class)";
    private static final String VINTAGE =
            "import org.junit.*; @FixMethodOrder(org.junit.runners.MethodSorters.NAME_ASCENDING)";
    private static final String TESTS = """
            @Test public void a() { Dial.turn(); }
            @Test public void b() { assert Dial.turn() == 1; }
            @Test public void c() { Dial.turn(); } }
            """;

    @TempDir
    private Path folder;

    @Test
    void theTestsAfterTheFirstFailureRunOnlyWhenTheyAreAskedFor() throws Exception {
        SampleExercise exercise = new SampleExercise(folder)
                .with("in/Dial.java", "class Dial { static int turn() { return 1; } }")
                .with("in/NewTest.java", JUPITER + " class NewTest {" + TESTS)
                .with("in/OldTest.java", VINTAGE + " public class OldTest {" + TESTS)
                .with("in/RowsTest.java", VINTAGE + """
                        @org.junit.runner.RunWith(org.junit.runners.Parameterized.class) public class RowsTest {
                            @org.junit.runners.Parameterized.Parameters
                            public static Object[] rows() { return new Object[] {1, 2}; }
                            public RowsTest(int row) {}
                        """ + TESTS);
        exercise.importWith(SampleExercise.DEFAULTS);
        exercise.load();
        Map<String, String> wrong = Map.of("Dial.java", "class Dial { static int turn() { return 2; } }");
        CallLimits limits = CallLimits.times(1);

        try (CheckSandbox sandbox = new CheckSandbox(exercise.lab());
                LinkedSubject.Sandbox process = sandbox.open(new Budget())) {
            TrialRunner runner = new TrialRunner(new Subjects(), process);
            LinkedSubject mutant = runner.link(
                    runner.subjects().compile(new SubjectSources("a mutant", exercise.lab(), new TreeMap<>(wrong))));
            assertThat(CheckCatalogue.of(exercise.lab()).checks())
                    .filteredOn(check -> check.id().endsWith(".c"))
                    .hasSize(3)
                    .allSatisfy(last -> {
                        assertThat(runner.runUntilFailure(mutant, last, 1, limits)
                                        .map(CheckInfo::id))
                                .contains(last.item().id() + ".b");
                        assertThat(new TestClassRun(last, mutant, process, 1, limits).cached())
                                .isEmpty();
                        assertThat(runner.run(mutant, last, 1, limits).ending().kind())
                                .isEqualTo(Kind.PASSED);
                    });
        }
    }
}
