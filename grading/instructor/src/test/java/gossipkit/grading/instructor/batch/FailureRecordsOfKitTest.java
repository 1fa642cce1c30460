package gossipkit.grading.instructor.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.Subjects;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The files in {@code mutants/failures}. A lab need not have one. */
@Tag("exhaustive")
class FailureRecordsOfKitTest {

    private final Subjects subjects = new Subjects();

    static List<Lab> labs() {
        return Labs.all();
    }

    /** The checksums do not cover the grader, so one mutant is graded too. */
    @ParameterizedTest
    @MethodSource("labs")
    void isUpToDate(Lab lab) {
        Path file = subjects.kit().failures(lab);
        assumeTrue(Files.exists(file));
        List<KnownMutant> mutants =
                KnownMutants.ofBase(KnownMutants.of(lab, subjects.mutants().list()));
        MutantChecks checks = new MutantChecks(subjects, CheckCatalogue.of(lab));
        FailureRecord record = new FailureRecord(file, checks);
        String command = "grading/kit mutants --record --lab " + lab;

        assertThat(record.missing(mutants))
                .extracting(KnownMutant::id)
                .as("run " + command)
                .isEmpty();
        assertThat(record.failedBy(mutants.get(0)))
                .as("delete " + file + ", and run " + command)
                .contains(checks.failed(mutants.get(0), checks.catalogue().base(), FailureRecord.SEED));
    }

    /** Grading all mutants is left to the weekly tests, so each other build relies on the records. */
    @ParameterizedTest
    @MethodSource("labs")
    void eachMutantFailsTheItemThatItDeclares(Lab lab) {
        Path file = subjects.kit().failures(lab);
        assumeTrue(Files.exists(file));
        CheckCatalogue catalogue = CheckCatalogue.of(lab);
        FailureRecord record = new FailureRecord(file, new MutantChecks(subjects, catalogue));

        assertThat(KnownMutants.ofBase(KnownMutants.of(lab, subjects.mutants().list())))
                .isNotEmpty()
                .allSatisfy(mutant -> assertThat(record.failedBy(mutant).orElse(List.of()))
                        .as(mutant.id())
                        .containsAnyElementsOf(
                                catalogue.of(lab.item(mutant.declared()).orElseThrow()).stream()
                                        .map(CheckInfo::id)
                                        .toList()));
    }
}
