package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.exercise.swim.Specimen;
import gossipkit.grading.core.engine.jupiter.JupiterSpecimens;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.List;
import org.junit.jupiter.api.Test;

class JupiterChecksTest {

    private final CheckCatalogue catalogue = Swim.checks(JupiterSpecimens.All.class);
    private final Suite suite = new Suite(catalogue, SuiteSettings.explaining());

    @Test
    void eachTestIsACheckAndSkippedOrAbortedIsNotPassed() {
        for (int grade = 0; grade < 2; grade++) {
            assertThat(suite.run(Specimen.idle(), 1, catalogue.checks(), Progress.NONE)
                            .checks())
                    .extracting(result -> result.check().id() + " " + result.outcome())
                    .containsExactly(
                            "refutation.aborts-once NOT_RUN",
                            "refutation.counts-actions FAILED",
                            "refutation.crashes-on-a-wrong-answer FAILED",
                            "refutation.expects-anything FAILED",
                            "refutation.has-its-fixture-and-fresh-statics PASSED",
                            "refutation.inside-has-the-outer-fixture PASSED",
                            "refutation.is-disabled NOT_RUN");
        }
    }

    @Test
    void aSkippedCheckSaysWhy() {
        assertThat(result(Specimen.idle(), "refutation.aborts-once")
                        .failure()
                        .orElseThrow()
                        .found())
                .startsWith("the check was skipped: Assumption failed");
    }

    @Test
    void aFailureHasItsRuleItsPlaceADiagramAHintAndAReplay() {
        CheckResult result = result(Specimen.idle(), "refutation.counts-actions");
        CheckReport report = CheckReport.of(result);

        assertThat(report.message().map(Message::found).orElseThrow())
                .matches("0\\s+\\(at JupiterSpecimens.java:\\d+, in the case \\[2] .*2\\)");
        assertThat(result.failure().orElseThrow().rule()).contains("S1");
        assertThat(report.diagram().orElseThrow().text()).containsOnlyOnce("tick()");
        assertThat(report.hints()).containsExactly("Count again.");
        assertThat(new Replay(catalogue, new KillSwitch(KillSwitch.limit()))
                        .run(Specimen.idle(), result.token().orElseThrow())
                        .failure())
                .isEqualTo(result.failure());
    }

    @Test
    void aTestThatCatchesAnErrorOfTheSubjectStillFails() {
        LoadedSubject overflowing = Specimen.ticking(() -> {
            throw new StackOverflowError();
        });
        assertThat(result(overflowing, "refutation.expects-anything").outcome()).isEqualTo(Outcome.CRASHED);
    }

    private CheckResult result(LoadedSubject subject, String id) {
        return suite.run(subject, 1, List.of(catalogue.check(id).orElseThrow()), Progress.NONE)
                .checks()
                .get(0);
    }
}
