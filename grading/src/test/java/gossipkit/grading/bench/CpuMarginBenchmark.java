package gossipkit.grading.bench;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whether correct submissions need less than a third of each CPU limit in the sandbox, so that a slower machine gives the
 * same grades. The result depends on this machine's cores.
 */
class CpuMarginBenchmark {

    private static final long SEED = 1;

    @ParameterizedTest
    @MethodSource("gossipkit.grading.endtoend.fairness.CorrectDesignsTest#designs")
    void passesWithAThirdOfEachLimit(SubjectSources design) throws Ungradable {
        CheckCatalogue checks = CheckCatalogue.of(design.lab());
        Grader grader = new Grader(checks, SuiteSettings.outcomesOnly());
        try (IsolatedSubjects sandbox = IsolatedSubjects.withCallLimit(Limits.COMPUTING_OF_CALL.dividedBy(3))) {
            // If the whole grade stays within the margin of one task, each task does.
            if (staysInMargin(sandbox.load(design), subject -> grader.grade(subject, SEED, Optional.empty()))) {
                return;
            }
            for (List<CheckInfo> ofTask : byBudget(checks)) {
                assertThat(staysInMargin(sandbox.load(design), subject -> grader.gradeChecks(subject, SEED, ofTask)))
                        .as(
                                "%s meets no limit, and takes at most a third of its CPU time",
                                ofTask.get(0).item())
                        .isTrue();
            }
        }
    }

    private static List<List<CheckInfo>> byBudget(CheckCatalogue checks) {
        return Stream.concat(checks.lab().exercise().items().stream().map(checks::of), Stream.of(checks.guarantees()))
                .toList();
    }

    /** Fails unless all checks pass. It closes the subject, since only then is all of its CPU time known. */
    private static boolean staysInMargin(LoadedSubject subject, Function<LoadedSubject, GradeReport> grade) {
        try (subject) {
            GradeReport report = grade.apply(subject);
            assertThat(report.verdict()).as("%s", report.reason()).isEqualTo(Verdict.GRADED);
            assertThat(report.allFailures())
                    .map(check ->
                            check.id() + ": " + check.message().orElseThrow().text())
                    .isEmpty();
        }
        return subject.budget().shareUsed() < 1;
    }
}
