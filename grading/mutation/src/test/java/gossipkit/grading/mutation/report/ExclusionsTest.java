package gossipkit.grading.mutation.report;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.analysis.Witness;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.mutation.EquivalentMutations;
import gossipkit.grading.mutation.Exclusion;
import gossipkit.grading.mutation.ExclusionProblem;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.PitFindings;
import gossipkit.grading.mutation.PitMutation;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.PitResults;
import gossipkit.grading.mutation.PitTarget;
import gossipkit.grading.mutation.Score;
import gossipkit.grading.mutation.SmallReport;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExclusionsTest {

    private static final String INSTRUCTIONS =
            "- <a id=\"p1\"></a>**P1** The `order` of\r\n  [peers](#peers) is free.\r\n";
    private static final PitMutation SAME = SmallReport.mutation("MathMutator", "SURVIVED");
    private static final Witness.Run RUN = new Witness.Run(1, "tick()", Optional.empty(), Optional.empty(), "t");
    private static final PitMutation DIFFERENT =
            SAME.with("SURVIVED", List.of(), Optional.of(new Witness("a.b", "A.b", 1, Optional.of(RUN))));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            equivalent: x               | excluded: 1 equivalent; without them: 1 / 1 = 100.0 %     | Ignored
            unspecified: "order of peers" | excluded: 1 unspecified; without them: 1 / 1 = 100.0 %  | Ignored
            It saves work: no more      | excluded: 1 without a kind; without them: 1 / 1 = 100.0 % | Ignored
            not tested: x               | none excluded; counted as survivors: 1 not tested         | Survived
            Not-tested : x              | none excluded; counted as survivors: 1 not tested         | Survived
            """)
    void killedOutOfAllLeadsAndTheKindDecidesTheOtherScore(String reason, String breakdown, String status) {
        InstructorReport report = report(SAME, SAME.key(), "    " + reason);

        assertThat(pages(report))
                .allSatisfy(page -> assertThat(page)
                        .contains("PIT in total: 1 / 2 = 50.0 % killed (" + breakdown + ")", "model-written"));
        assertThat(SchemaJson.of(report)).contains(status);
        assertThat(report.pit().problems()).isEmpty();
        int lost = status.equals("Ignored") ? 0 : 1;
        assertThat(new MinimumScore(BigDecimal.valueOf(100), lab -> true).shortfalls(report))
                .hasSize(lost);
        assertThat(Snapshot.of(report).pit()).isEqualTo(new Score(1, 1 + lost));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            equivalent: x                       | a witness shows a different answer
            not tested:                         | but no reason
            unspecified: any order              | quotes nothing
            unspecified: " " and "**"           | quotes nothing
            unspecified: "is free", "any order" | the instructions do not say
            """)
    void aRefutedExclusionIsAnErrorAndItsMutantStaysOpen(String reason, String message) {
        InstructorReport report = report(DIFFERENT, "# A comment", SAME.key(), "    " + reason);

        assertThat(report.openSurvivors()).isOne();
        assertThat(pages(report))
                .allSatisfy(page -> assertThat(page).contains("error: solution/equivalent-mutations.txt:2: ", message));
    }

    @ParameterizedTest
    @ValueSource(strings = {"unspecified: “**P1** The order of `peers` is free.”", "not tested: x", "An old reason."})
    void aWitnessRefutesNoOtherKind(String reason) {
        assertThat(report(DIFFERENT, SAME.key(), "\t" + reason).openSurvivors()).isZero();
    }

    @Test
    void aLineWithoutASurvivorOrWithoutAReasonIsAWarning() {
        InstructorReport report = report(SAME, "Pinger.one | Other | return 1;", "    equivalent: x", SAME.key());

        assertThat(report.pit().problems())
                .map(ExclusionProblem::toString)
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("warning").contains(":1: no such mutant survives"),
                        second -> assertThat(second).startsWith("warning").contains(":3: no reason follows"));
    }

    @Test
    void eachExclusionOfTheKitHasAKindALineOfCodeAndTrueQuotations() {
        KitFolder kit = KitFolder.find();
        List<PitTarget> targets = new ArrayList<>();
        for (Lab lab : Labs.all()) {
            targets.add(PitTarget.reference(lab, kit));
            targets.addAll(PitTarget.variants(lab, kit));
        }

        assertThat(targets).anyMatch(target -> !target.exclusions(kit).entries().isEmpty());
        assertThat(targets.stream().flatMap(target -> flawedLines(target, target.exclusions(kit))))
                .isEmpty();
    }

    private static Stream<String> flawedLines(PitTarget target, EquivalentMutations file) {
        String code = String.join("\n", target.sources().files().values());
        return file.entries().stream()
                .filter(entry -> !code.contains(entry.name().split(" \\| ", 3)[2])
                        || entry.exclusion()
                                .filter(one -> one.kind() != Exclusion.Kind.NONE)
                                .filter(one ->
                                        one.error(file.instructions(), false).isEmpty())
                                .isEmpty())
                .map(entry -> target.exclusionsFile() + ":" + entry.line());
    }

    private static InstructorReport report(PitMutation survivor, String... lines) {
        PitOutcome outcome = SmallReport.ofReference(
                new PitResults(List.of(SmallReport.mutation("Other", "KILLED"), survivor)),
                EquivalentMutations.parse(List.of(lines), INSTRUCTIONS));
        return SmallReport.with(
                SmallReport.report(List.of(SmallReport.ANSWERS), MutantResult.Status.KILLED),
                new PitFindings(outcome, List.of()));
    }

    private static List<String> pages(InstructorReport report) {
        return List.of(
                CoursePage.of(List.of(report)),
                InstructorPage.of(report, InstructorFolder.INDEX),
                ElementsPage.of(report, "{}"),
                InstructorMarkdown.of(report));
    }
}
