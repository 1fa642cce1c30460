package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.sandbox.TestResult;
import gossipkit.grading.core.sandbox.TestRound;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test that the instructions of each lab end with, run as a learner's tests are. */
@Tag("exhaustive")
class ExampleTestsTest {

    private static final TestRound ROUND = new TestRound(1, List.of(1L), false);

    private static IsolatedTests isolated;

    @BeforeAll
    static void start() {
        isolated = IsolatedTests.start();
    }

    @AfterAll
    static void close() {
        isolated.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "delivers-whatever-comes",
                "no-incarnation-bump",
                "prunes-in-silence",
                "last-writer-wins",
                "an-old-state-brings-back-the-removed",
                "what-arrives-overwrites",
                "remembers-by-neighbour"
            })
    void passesOnEachRightImplementationAndFailsOnAMutant(String id) throws Ungradable {
        KnownMutant mutant = Specimens.mutants(id).get(0);
        Lab lab = mutant.lab();
        Implementations implementations = new Implementations(Specimens.KIT, lab);
        CompiledTests tests = isolated.compile(
                new SubjectSources("example", lab, new TreeMap<>(Map.of("Example.java", Specimens.exampleOf(lab)))));
        Collection<String> names = isolated.names(tests);

        for (Implementation right : implementations.right()) {
            assertThat(run(tests, names, right)).as(right.name()).containsExactly(new TestResult(Outcome.PASSED, ""));
        }
        assertThat(run(tests, names, implementations.of(mutant)))
                .extracting(TestResult::outcome)
                .containsExactly(Outcome.FAILED);
    }

    private static Collection<TestResult> run(CompiledTests tests, Collection<String> names, Implementation on) {
        return isolated.run(tests, on.compiled(), names, ROUND).get(0).values();
    }
}
