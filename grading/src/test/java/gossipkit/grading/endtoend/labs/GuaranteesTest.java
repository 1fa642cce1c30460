package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.mutation.Samples;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The guarantees tell a class that works from one that does nothing. {@code -Dlab=LAB} chooses a lab. */
@Tag("slow")
class GuaranteesTest {

    private static final int SEEDS = Integer.getInteger("seeds", 200);
    private static final Optional<Item> GUARANTEES = Optional.of(Item.GUARANTEES);

    private final Subjects subjects = new Subjects();

    static Stream<Lab> labs() {
        return Labs.all().stream()
                .filter(lab -> System.getProperty("lab", lab.id()).equals(lab.id()));
    }

    @ParameterizedTest
    @MethodSource("labs")
    void eachLabHasTwoToSix(Lab lab) {
        assertThat(lab.guarantees()).hasSizeBetween(2, 6);
    }

    @ParameterizedTest
    @MethodSource("labs")
    void aClassThatDoesNothingBreaksOne(Lab lab) throws Ungradable {
        LoadedSubject idle =
                subjects.load(Samples.trivial(lab, subjects.kit(), subjects).get(0));

        assertThat(grader(lab).grade(idle, 1, GUARANTEES).unmetGuarantees()).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("labs")
    @Tag("exhaustive")
    @Tag("weekly")
    void theyHoldForEachCorrectClassWithEverySeed(Lab lab) throws Ungradable {
        Grader grader = grader(lab);
        for (SubjectSources correct : Samples.right(lab, subjects.kit())) {
            LoadedSubject subject = subjects.load(correct);
            for (long seed = 1; seed <= SEEDS; seed++) {
                GradeReport report = grader.grade(subject, seed, GUARANTEES);

                assertThat(report.guarantees()).hasSameSizeAs(grader.catalogue().guarantees());
                assertThat(report.guarantees())
                        .filteredOn(check -> !check.passed())
                        .as("%s with seed %d", correct.name(), seed)
                        .map(check -> check.id() + ": " + check.message())
                        .isEmpty();
            }
        }
    }

    private static Grader grader(Lab lab) {
        return new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly());
    }
}
