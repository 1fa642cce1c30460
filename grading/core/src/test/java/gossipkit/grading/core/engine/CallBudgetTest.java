package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The time of a grade grows with its calls, so a check that needs more of them must take them from another. */
@Tag("ci")
class CallBudgetTest {

    /** For the reference with seed 1, guarantees and bonus included. */
    private static final Map<String, Integer> BUDGETS = Map.of(
            "broadcast",
            27_000,
            "quorum",
            16_000,
            "repair",
            20_000,
            "rumour",
            23_000,
            "seal",
            17_000,
            "sets",
            20_000,
            "sketch",
            17_000,
            "swim",
            203_000,
            "versions",
            17_000);

    static Stream<Lab> labs() {
        return BUDGETS.keySet().stream().sorted().map(Labs::of);
    }

    @ParameterizedTest
    @MethodSource("labs")
    @Tag("weekly")
    void aGradeStaysWithinTheCallsOfItsLab(Lab lab) throws Ungradable {
        Subjects subjects = new Subjects();
        try (LoadedSubject reference = subjects.load(subjects.reference(lab).sources())) {
            long before = GuardedObject.calls();

            GradeReport report = new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                    .grade(reference, 1, Optional.empty());

            assertThat(report.isPerfect()).isTrue();
            assertThat(GuardedObject.calls() - before).isLessThanOrEqualTo(BUDGETS.get(lab.id()));
        }
    }
}
