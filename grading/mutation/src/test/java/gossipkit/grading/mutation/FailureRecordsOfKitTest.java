package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.mutation.expectations.Expectations;
import gossipkit.grading.watch.Screens;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The files in {@code mutants/failures}. A lab need not have one, and only CI and a release need it to be current. */
class FailureRecordsOfKitTest {

    private final Equipment kit = Equipment.ofKit();
    private Path file;
    private Grader grader;
    private MutantRun run;
    private FailureRecord record;
    private List<KnownMutant> mutants;

    static Stream<Lab> labs() {
        return Checkout.chosenLabs();
    }

    static Stream<Lab> aDataLabAndAProtocol() {
        return Checkout.chosenLabsOr("versions", "rumour");
    }

    static Stream<Lab> labsInEachMarking() {
        return labs().flatMap(Lab::withEachSetOfChecks);
    }

    static Stream<Lab> labsByTheirPages() {
        return labsInEachMarking().filter(lab -> lab.marking() == Marking.PAGE);
    }

    @ParameterizedTest
    @MethodSource("labsInEachMarking")
    @Tag("ci")
    void isUpToDate(Lab lab) {
        open(lab);

        int stale = record.missing(mutants).size();
        assertThat(stale)
                .withFailMessage("%s is stale for %d of %d mutants: run %s", file, stale, mutants.size(), command(lab))
                .isZero();
    }

    /** Only {@code .ci/weekly LAB} grades all mutants, so each other build relies on the records. */
    @ParameterizedTest
    @MethodSource("labs")
    void eachMutantWithACurrentLineFailsTheTaskThatItDeclares(Lab lab) {
        open(lab);
        List<KnownMutant> current = mutants.stream()
                .filter(mutant -> record.find(mutant).isPresent())
                .toList();
        assumeFalse(current.isEmpty(), "the record is stale: run " + command(lab));

        assertThat(current)
                .allSatisfy(mutant ->
                        assertKilledAsDeclared(mutant, record.find(mutant).orElseThrow()));
    }

    /** The hash of a record does not cover the grader. */
    @ParameterizedTest
    @MethodSource("aDataLabAndAProtocol")
    @Tag("ci")
    void theGraderStillFindsTheSameInOneMutant(Lab lab) throws Ungradable {
        open(lab);

        assertAsRecorded(mutants.get(0), new Expectations(lab, kit.subjects()));
    }

    /** Grades one mutant of each task, or with {@code -Dlab=LAB} all mutants of that lab. */
    @ParameterizedTest
    @MethodSource("labs")
    @Tag("weekly")
    void eachReportOfAMutantIsAsRecordedAndHasNoContradiction(Lab lab) throws Ungradable {
        open(lab);
        Expectations expectations = new Expectations(lab, kit.subjects());
        List<KnownMutant> sample = System.getProperty("lab") == null ? lastOfEachTask() : mutants;

        assertThat(sample).allSatisfy(mutant -> assertAsRecorded(mutant, expectations));
        System.out.println(lab + ", sentences after \"expected\": " + expectations.counts());
    }

    /** The pass above has the default marking. This one takes the same sample. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("labsByTheirPages")
    @Tag("weekly")
    void withThePagesChecksEachDiagramMarksWhatItsTextBlames(Lab lab) {
        open(lab);

        assertThat(System.getProperty("lab") == null ? lastOfEachTask() : mutants)
                .allSatisfy(mutant -> {
                    try (LoadedSubject subject =
                            kit.subjects().load(kit.subjects().mutant(mutant).sources())) {
                        assertThat(MarkedSteps.disagreementsIn(grader.gradeTasks(subject, FailureRecord.SEED)))
                                .isEmpty();
                    }
                });
    }

    private List<KnownMutant> lastOfEachTask() {
        Map<String, KnownMutant> byTask = new TreeMap<>();
        mutants.forEach(mutant -> byTask.put(mutant.declared(), mutant));
        return List.copyOf(byTask.values());
    }

    private void open(Lab lab) {
        file = kit.kit().failures(lab);
        assumeTrue(Files.exists(file));
        grader = kit.grader(lab);
        run = new MutantRun(kit.subjects(), grader, FailureRecord.SEED, 1);
        record = new FailureRecord(file, run);
        mutants = KnownMutants.of(lab, kit.mutants().get());
        if (lab.marking() == Marking.PAGE) {
            mutants = KnownMutants.ofBase(mutants);
        }
        assertThat(mutants).isNotEmpty();
    }

    /** A stale line is not compared, but its mutant must still be killed. */
    private void assertAsRecorded(KnownMutant mutant, Expectations expectations) throws Ungradable {
        try (LoadedSubject subject =
                kit.subjects().load(kit.subjects().mutant(mutant).sources())) {
            GradeReport report = grader.grade(subject, FailureRecord.SEED, Optional.empty());
            // The recorded first failure is found without the guarantees, and an unmet one can put another first.
            boolean mayDiffer = report.diagnosis().leadingGuarantee().isPresent();
            MutantFailures found =
                    run.failures(mayDiffer ? grader.gradeTasks(subject, FailureRecord.SEED) : report, subject);

            assertThat(run.failures(report, subject).checks()).isEqualTo(found.checks());
            assertThat(report.diagnosis().firstFailure())
                    .as("a failure in full")
                    .isPresent();

            List<CheckReport> guarantees = report.decidingGuarantees();
            MutantFailures whole = found.plus(MutantFailures.of(guarantees, Optional.empty()));
            record.find(mutant)
                    .ifPresent(recorded -> assertThat(whole)
                            .as(
                                    "%s: if the change is meant, delete %s, and run %s",
                                    mutant.id(), file, command(mutant.lab()))
                            .isEqualTo(recorded));
            assertKilledAsDeclared(mutant, found);
            assertThat(Contradictions.in(report)).isEmpty();
            Screens.assertExplained(report);
            if (mutant.lab().equals(Labs.flagship())) {
                Screens.assertLastRowsSuffice(report);
            }
            assertThat(expectations.untrueIn(report, subject)).isEmpty();
        }
    }

    private void assertKilledAsDeclared(KnownMutant mutant, MutantFailures failures) {
        assertThat(MutantResult.of(mutant, List.of(failures), run.catalogue()).isKilledAsDeclared())
                .as("%s fails %s", mutant.id(), mutant.declared())
                .isTrue();
    }

    private static String command(Lab lab) {
        return "grading/kit mutants --record --lab " + lab;
    }
}
