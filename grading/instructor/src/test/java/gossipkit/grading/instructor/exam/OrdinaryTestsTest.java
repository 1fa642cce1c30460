package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.OwnTests;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.mutation.GradedMutants;
import gossipkit.grading.report.owntests.OwnTestsReport;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in forty styles, which a model wrote as students would, before it had seen what tests may use. */
@Tag("weekly")
class OrdinaryTestsTest {

    private static final Path ALL = Checkout.path("grading/src/test/resources/own-tests/ordinary");

    private static final int FEW = 3;

    /** They are disabled, never run in an editor either, or use what the learner has added. */
    private static final List<String> EARN_NOTHING = List.of(
            "SyncTest.restart",
            "GateTests.hidden",
            "GateTests.Forgotten.origin",
            "OwnTest.myUnion",
            "OwnTest.myGetter");

    @Test
    void eachStyleIsGradedAndKillsMutants() throws Ungradable {
        Lab lab = Labs.of("versions");

        assertThat(gradeEachStyle(lab, new OwnTestsGrader(Specimens.KIT, lab)))
                .allSatisfy((student, report) ->
                        assertThat(report.killed()).as(student).isPositive());
    }

    /** A style is refused by the compiler or on the correct classes, so a few mutants are enough. */
    @ParameterizedTest
    @ValueSource(strings = {"sets", "rumour", "seal"})
    void eachStyleOfTheOtherLabsIsGraded(String name) throws Ungradable {
        Lab lab = Labs.of(name);
        List<KnownMutant> mutants =
                new GradedMutants(Specimens.KIT, lab).stream().limit(FEW).toList();

        assertThat(gradeEachStyle(lab, new OwnTestsGrader(Specimens.KIT, lab, mutants)))
                .allSatisfy((student, report) ->
                        assertThat(report.tests()).as(student).isNotEmpty());
    }

    /** Asserts that no test is lost, and returns the report of each student. */
    private static Map<String, OwnTestsReport> gradeEachStyle(Lab lab, OwnTestsGrader grader) throws Ungradable {
        Map<String, OwnTestsReport> reports = new TreeMap<>();
        List<String> lost = new ArrayList<>();

        try (IsolatedTests isolated = IsolatedTests.start()) {
            for (File student : ALL.resolve(lab.id()).toFile().listFiles()) {
                OwnTestsReport report =
                        grader.grade(OwnTests.find(student.toString(), Optional.empty()), 1, isolated, Progress.NONE);
                reports.put(student.getName(), report);
                report.results().leftOut().forEach(one -> lost.add(one.test().orElse(one.text())));
                report.tests().stream().filter(test -> test.fault().isPresent()).forEach(test -> lost.add(test.name()));
            }
        }

        assertThat(reports).hasSize(10);
        assertThat(lost).isSubsetOf(EARN_NOTHING);
        return reports;
    }
}
