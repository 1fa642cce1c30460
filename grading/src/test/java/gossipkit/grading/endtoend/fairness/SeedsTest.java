package gossipkit.grading.endtoend.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The seed does not decide who passes. {@code -Dlab=LAB} chooses another lab than {@code swim}, and {@code -Dsample=N}
 * how many mutants are drawn.
 */
@Tag("weekly")
class SeedsTest {

    private static final Lab LAB = Checkout.chosenLabsOr("swim").findFirst().orElseThrow();
    private static final int MUTANTS = Integer.getInteger("sample", 2);
    private static final int SEEDS = 5;
    private static final Subjects SUBJECTS = new Subjects();

    static Stream<Named<KnownMutant>> randomMutants() {
        List<KnownMutant> all = new ArrayList<>(
                KnownMutants.ofBase(KnownMutants.of(LAB, SUBJECTS.mutants().list())));
        Collections.shuffle(all, new Random(1));
        return all.stream().limit(MUTANTS).map(mutant -> Named.of(mutant.argument(), mutant));
    }

    @ParameterizedTest
    @MethodSource("randomMutants")
    void aMutantPassesWithAllSeedsOrWithNone(KnownMutant mutant) throws Ungradable {
        Grader grader = new Grader(CheckCatalogue.of(LAB), SuiteSettings.outcomesOnly());
        try (LoadedSubject subject =
                SUBJECTS.load(SUBJECTS.mutant(mutant).sources().base())) {
            List<GradeReport> reports = IntStream.rangeClosed(1, SEEDS)
                    .mapToObj(seed -> grader.grade(subject, seed, Optional.empty()))
                    .toList();

            assertThat(reports).map(GradeReport::verdict).containsOnly(Verdict.GRADED);
            assertThat(reports)
                    .map(GradeReport::passed)
                    .as(
                            "%s: %s",
                            mutant.argument(), reports.stream().map(Result::of).toList())
                    .containsOnly(reports.get(0).passed());
        }
    }
}
