package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.OwnTests;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.owntests.OwnTestsReport;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in forty styles, which a model wrote as students would, before it had seen what tests may use. */
@Tag("weekly")
class OrdinaryTestsTest {

    private static final Path ALL = Checkout.path("grading/src/test/resources/own-tests/ordinary");

    /** They are disabled, never run in an editor either, or use what the learner has added. */
    private static final List<String> EARN_NOTHING = List.of(
            "SyncTest.restart",
            "GateTests.hidden",
            "GateTests.Forgotten.origin",
            "OwnTest.myUnion",
            "OwnTest.myGetter");

    @ParameterizedTest
    @ValueSource(strings = {"sets", "versions", "rumour", "seal"})
    void eachStyleIsGradedAndKillsMutants(String lab) throws Ungradable {
        OwnTestsGrader grader = new OwnTestsGrader(Specimens.KIT, Labs.of(lab));
        File[] students = ALL.resolve(lab).toFile().listFiles();
        List<String> lost = new ArrayList<>();

        try (IsolatedTests isolated = IsolatedTests.start()) {
            for (File student : students) {
                OwnTestsReport report =
                        grader.grade(OwnTests.find(student.toString(), Optional.empty()), 1, isolated, Progress.NONE);
                assertThat(report.killed()).as(student.getName()).isPositive();
                report.results().leftOut().forEach(one -> lost.add(one.test().orElse(one.text())));
                report.tests().stream().filter(test -> test.fault().isPresent()).forEach(test -> lost.add(test.name()));
            }
        }

        assertThat(students).hasSize(10);
        assertThat(lost).isSubsetOf(EARN_NOTHING);
    }
}
