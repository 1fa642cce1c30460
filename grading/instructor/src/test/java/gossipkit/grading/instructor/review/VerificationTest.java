package gossipkit.grading.instructor.review;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Subject;
import gossipkit.versions.Register;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The promises of each lab, as {@code kit verify} examines them. */
class VerificationTest {

    static Stream<Lab> flagshipIfChosen() {
        return Checkout.chosenLabs().filter(Labs.flagship()::equals);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("flagshipIfChosen")
    @Tag("weekly")
    void theFlagshipKeepsAllItsPromises(Lab flagship) {
        assertKeepsItsPromises(flagship);
    }

    static void assertKeepsItsPromises(Lab lab) {
        KitFolder kit = KitFolder.find();
        // FailureRecordsOfKitTest covers all mutants. Verification asks more only of classic and bonus mutants.
        List<KnownMutant> mutants = KnownMutants.of(lab, new KnownMutants(kit).list()).stream()
                .filter(mutant -> mutant.origin().equals("sheet")
                        || mutant.bonus()
                        || lab.classicMistakes().stream()
                                .anyMatch(mistake -> mistake.rule().id().equals(mutant.rule())))
                .toList();
        Verification verification = new Verification(new Subjects(kit), mutants, CheckCatalogue.of(lab), 1);
        List<Finding> findings = new ArrayList<>();
        verification.run(findings::add, what -> {});
        assertThat(findings).hasSizeGreaterThan(5).allMatch(Finding::kept);
    }

    @Test
    @Tag("ci")
    void doingNothingPassesNoCheck() {
        Lab lab = Labs.of("versions");
        Verification verification = new Verification(new Subjects(), List.of(), CheckCatalogue.of(lab), 1);

        assertThat(verification.trivialSubjects()).matches(Finding::kept);
    }

    /** A rule that the correct solutions do not know. */
    @Checks("compare")
    public static class NewRuleChecks {

        @Example
        @Check(rules = "V1")
        void aNewRegisterHasAValue() {
            assertThat(Subject.make(Register.class, "a").read().values()).isNotEmpty();
        }
    }

    @Test
    @Tag("ci")
    void aNewRuleNamesEachCorrectSolutionThatItBreaks() {
        Lab lab = Labs.of("versions");
        Grader grader = new Grader(
                new CheckCatalogue(lab, List.of(NewRuleChecks.class), List.of()), SuiteSettings.outcomesOnly());

        Finding finding = new CorrectSolutionsReview(new Subjects(), lab).review(grader, 1, what -> {});

        assertThat(finding.kept()).isFalse();
        assertThat(finding.flaws())
                .hasSize(10)
                .allMatch(flaw -> flaw.text().contains("compare.a-new-register-has-a-value FAILED"));
    }

    @Test
    @Tag("ci")
    void theQuickFormExaminesReferenceStarterAndClassicMistakes() {
        assertThat(KitRun.of("verify", "--quick", "--lab", "rumour").ending(0))
                .contains(
                        "100.0 with 1 seed:",
                        "the starter gets 0.0",
                        "classic mistake is killed by the task that it declares: ",
                        "--quick does not grade the 7 correct solutions in grading/src/test/resources/correct/rumour",
                        "submissions run");
    }

    @Test
    void aMutantThatItsItemKillsOnlyByLuckIsNamedWithASeed() {
        Lab lab = Labs.flagship();
        KnownMutant lucky =
                new KnownMutant(lab, "an-ack-clears-the-suspicion", "", "", "sheet", "indirect_probe", "", "");
        Grader grader = new Grader(Swim.checks(FirstSeedSpecimens.class), SuiteSettings.outcomesOnly());

        Finding finding =
                new MutantKillReview(new Subjects(), grader, 1, 2).killed(List.of(lucky), "each mutant", what -> {});

        assertThat(finding.kept()).isFalse();
        assertThat(finding.detail())
                .isEqualTo("not an-ack-clears-the-suspicion (it passes indirect_probe with seed 2)");
    }
}
