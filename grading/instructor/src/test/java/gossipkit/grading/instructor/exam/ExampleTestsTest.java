package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.sandbox.TestResult;
import gossipkit.grading.core.sandbox.TestRound;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.mutation.Samples;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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
    @MethodSource("gossipkit.grading.core.lab.Labs#all")
    void passesOnEachRightImplementationAndFailsOnATrivialOne(Lab lab) throws Ungradable {
        Implementations implementations = new Implementations(Specimens.KIT, lab);
        CompiledTests tests = isolated.compile(
                new SubjectSources("example", lab, new TreeMap<>(Map.of("Example.java", Specimens.exampleOf(lab)))));
        Collection<String> names = isolated.names(tests);

        for (Implementation right : implementations.right()) {
            assertThat(run(tests, names, right)).as(right.name()).containsExactly(new TestResult(Outcome.PASSED, ""));
        }
        assertThat(Samples.trivial(lab, Specimens.KIT, new Subjects()).stream()
                        .flatMap(sources -> run(tests, names, implementations.of(sources, Optional.empty())).stream())
                        .anyMatch(result -> result.outcome() == Outcome.FAILED))
                .isTrue();
    }

    private static Collection<TestResult> run(CompiledTests tests, Collection<String> names, Implementation on) {
        return isolated.run(tests, on.compiled(), names, ROUND).get(0).values();
    }
}
