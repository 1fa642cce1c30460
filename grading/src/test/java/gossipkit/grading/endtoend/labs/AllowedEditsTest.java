package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.subjects.EditedReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Model-written edits of a reference that its instructions allow. Each uses a freedom, or fails only on values that the
 * instructions exclude or never name. {@code -Dlab=LAB} chooses a lab, and {@code -Dseeds=N} the number of seeds.
 */
@Tag("weekly")
class AllowedEditsTest {

    private static final Path EDITS = Path.of("src/test/resources/allowed-edits");
    private static final int SEEDS = Integer.getInteger("seeds", 1);

    static Stream<Lab> labs() {
        return Checkout.chosenLabs().filter(lab -> Files.isDirectory(EDITS.resolve(lab.id())));
    }

    static Stream<Path> edits() {
        return labs().flatMap(lab -> CourseFolder.entries(EDITS.resolve(lab.id())).stream());
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("edits")
    void losesNoPoints(Path edit) throws IOException, Ungradable {
        Lab lab = Labs.of(edit.getParent().getFileName().toString());
        Grader grader = new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly());

        for (long seed = 1; seed <= SEEDS; seed++) {
            try (LoadedSubject subject = new Subjects().load(EditedReference.with("edited", lab, List.of(edit)))) {
                GradeReport report = grader.grade(subject, seed, Optional.empty());

                assertThat(report.allFailures())
                        .as("seed %d: %s points", seed, report.score())
                        .extracting(CheckReport::id)
                        .isEmpty();
                assertThat(report.passed())
                        .as("seed %d: %s", seed, report.reason())
                        .isTrue();
            }
        }
    }

    /** About one seed in fifty calls a member in the millisecond in which a rumour ends. */
    @ParameterizedTest
    @ValueSource(strings = {"expiry-in-milliseconds.diff", "over-only-after-its-end.diff"})
    void noGroupDependsOnTheLastMillisecondOfARumour(String edit) throws IOException, Ungradable {
        Lab lab = Labs.of("rumour");
        CheckCatalogue checks = CheckCatalogue.of(lab);
        List<CheckInfo> anyGroup = List.of(checks.check("spread.any-group").orElseThrow());
        Grader grader = new Grader(checks, SuiteSettings.outcomesOnly());
        Path diff = EDITS.resolve(lab.id()).resolve(edit);

        try (LoadedSubject subject = new Subjects().load(EditedReference.with(edit, lab, List.of(diff)))) {
            for (long seed = 1; seed <= 200; seed++) {
                subject.budget().renew();
                assertThat(grader.firstKiller(subject, seed, anyGroup))
                        .as("seed %d", seed)
                        .isEmpty();
            }
        }
    }
}
