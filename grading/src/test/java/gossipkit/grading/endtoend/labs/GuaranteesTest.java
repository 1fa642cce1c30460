package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.subjects.EditedReference;
import gossipkit.grading.mutation.CourseLab;
import gossipkit.grading.mutation.Samples;
import gossipkit.tests.RunState;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The guarantees tell a class that works from one that does nothing. {@code -Dlab=LAB} chooses a lab, {@code -Dseeds=N}
 * and {@code -DfirstSeed=N} the seeds, and {@code -Dchecks=REGEX} other checks than the guarantees, by a part of the id.
 */
class GuaranteesTest {

    private static final int SEEDS = Integer.getInteger("seeds", 2);
    private static final int FIRST_SEED = Integer.getInteger("firstSeed", 1);
    private static final Predicate<String> CHOSEN = Pattern.compile(
                    System.getProperty("checks", "^" + Item.GUARANTEES.id()))
            .asPredicate();
    private static final Optional<Item> GUARANTEES = Optional.of(Item.GUARANTEES);

    private final Subjects subjects = new Subjects();

    /** Another correct class draws other random numbers, so the runs with a fixed seed must hold with any. */
    @BeforeAll
    static void varyAllRuns() {
        System.setProperty(RunState.ANY_SEED, "true");
    }

    @AfterAll
    static void fixTheDecidingRuns() {
        System.clearProperty(RunState.ANY_SEED);
    }

    static Stream<Lab> labs() {
        return Checkout.chosenLabs();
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
    @Tag("weekly")
    void theyHoldForEachCorrectClassWithEverySeed(Lab lab) throws Ungradable {
        for (SubjectSources correct : new CourseLab(subjects.kit(), lab).solutions()) {
            assertPassesWithEverySeed(correct, check -> true);
        }
    }

    @ParameterizedTest
    @MethodSource("labs")
    @Tag("weekly")
    void theyHoldWithOnlyTheTasksThatAPassNeeds(Lab lab) throws IOException, Ungradable {
        assumeTrue(EditedReference.hasStages(lab));
        SubjectSources minimal = EditedReference.minimalPass(lab);

        assertThat(grader(lab)
                        .grade(subjects.load(minimal), FIRST_SEED, Optional.empty())
                        .passed())
                .isTrue();
        assertPassesWithEverySeed(minimal, check -> check.isGuarantee() && lab.decidesPass(check.id()));
    }

    private void assertPassesWithEverySeed(SubjectSources sources, Predicate<CheckInfo> applies) throws Ungradable {
        CheckCatalogue catalogue = CheckCatalogue.of(sources.lab());
        List<CheckInfo> chosen = Stream.concat(catalogue.base().stream(), catalogue.guarantees().stream())
                .filter(check -> CHOSEN.test(check.id()))
                .toList();
        assertThat(chosen).isNotEmpty();
        List<CheckInfo> checks = chosen.stream().filter(applies).toList();
        Suite suite = new Suite(catalogue, SuiteSettings.outcomesOnly());
        LoadedSubject subject = subjects.load(sources);
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            subject.budget().renew();

            assertThat(suite.run(subject, seed, checks, Progress.NONE).checks())
                    .filteredOn(result -> !result.passed())
                    .as("%s with seed %d", sources.name(), seed)
                    .map(result -> result.check().id() + ": " + result.failure())
                    .isEmpty();
        }
    }

    private static Grader grader(Lab lab) {
        return new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly());
    }
}
