package gossipkit.grading.instructor.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The files in {@code mutants/failures}. A lab need not have one. */
class FailureRecordsOfKitTest {

    private final Equipment kit = Equipment.ofKit();
    private Path file;
    private Grader grader;
    private MutantRun run;
    private FailureRecord record;
    private List<KnownMutant> mutants;

    static List<Lab> labs() {
        return Labs.all();
    }

    /** Grading all mutants is left to the weekly tests, so each other build relies on the records. */
    @ParameterizedTest
    @MethodSource("labs")
    @Tag("slow")
    void isUpToDateAndEachMutantFailsTheItemThatItDeclares(Lab lab) {
        open(lab);

        assertThat(mutants)
                .isNotEmpty()
                .allSatisfy(mutant -> assertThat(MutantResult.of(mutant, List.of(record.get(mutant)), run.catalogue())
                                .isKilledAsDeclared())
                        .as("%s fails %s", mutant.id(), mutant.declared())
                        .isTrue());
    }

    /** The hash of a record does not cover the grader. */
    @ParameterizedTest
    @MethodSource("labs")
    @Tag("exhaustive")
    void theGraderStillFindsTheSameInOneMutant(Lab lab) throws Ungradable {
        open(lab);

        assertAsRecorded(mutants.get(0));
    }

    @ParameterizedTest
    @MethodSource("labs")
    @Tag("exhaustive")
    @Tag("weekly")
    void eachReportOfAMutantIsAsRecordedAndHasNoContradiction(Lab lab) {
        open(lab);

        assertThat(mutants).allSatisfy(this::assertAsRecorded);
    }

    private void open(Lab lab) {
        file = kit.kit().failures(lab);
        assumeTrue(Files.exists(file));
        grader = kit.grader(lab);
        run = new MutantRun(kit.subjects(), grader, FailureRecord.SEED, 1);
        record = FailureRecord.committed(file, run);
        mutants = KnownMutants.of(lab, kit.mutants().get());
        int stale = record.missing(mutants).size();
        assertThat(stale)
                .withFailMessage(
                        "mutants/failures/%s.txt is out of date for %d of %d mutants: run %s",
                        lab, stale, mutants.size(), command(lab))
                .isZero();
    }

    private void assertAsRecorded(KnownMutant mutant) throws Ungradable {
        try (LoadedSubject subject =
                kit.subjects().load(kit.subjects().mutant(mutant).sources())) {
            GradeReport report = grader.grade(subject, FailureRecord.SEED, Optional.empty());

            assertThat(run.failures(report, subject))
                    .as("%s: if the change is meant, delete %s, and run %s", mutant.id(), file, command(mutant.lab()))
                    .isEqualTo(record.get(mutant));
            assertThat(Contradictions.in(report)).isEmpty();
        }
    }

    private static String command(Lab lab) {
        return "grading/kit mutants --record --lab " + lab;
    }
}
