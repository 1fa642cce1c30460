package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.GradeHeader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.mutation.MutantResult.Status;
import gossipkit.grading.mutation.report.MatrixJson;
import gossipkit.grading.mutation.report.MatrixText;
import gossipkit.grading.report.text.Paint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The matrix says for each mutant which items cost it how many points. */
class KillMatrixTest {

    private static final KnownMutant MUTANT =
            new KnownMutant(Swim.LAB, "mute", "says nothing", "P3", "kit", "ping_ack", "", "");

    private static final KillMatrix MATRIX = new KillMatrix(
            1,
            1,
            new GradeReport(
                    new GradeHeader("1.0.0", Swim.LAB, "solution", OptionalLong.of(1), Isolation.NONE),
                    Verdict.GRADED,
                    Optional.empty(),
                    List.of(),
                    ""),
            List.of(new MutantResult(
                    MUTANT,
                    Status.KILLED,
                    Optional.empty(),
                    new Points(893),
                    Optional.empty(),
                    Map.of(Swim.item("leave"), new Points(7), Swim.item("ping_ack"), Points.of(10)),
                    List.of("ping_ack.ping-is-answered-with-an-ack"),
                    List.of(),
                    Optional.empty())),
            List.of(),
            Optional.empty());

    @Test
    void theTextHasThePointsInTheItemsColumns() {
        assertThat(MatrixText.of(MATRIX, Paint.PLAIN))
                .contains("  mute  P3     89.3  " + "     .     .  10.0     .     .     .     .     .   0.7     ."
                        + " ".repeat(24) + "  KILLED by ping_ack\n");
    }

    @Test
    void aMutantOfTheBonusHasItsPointsInColumnsOfItsOwn() {
        KillMatrix matrix = new KillMatrix(
                1, 1, MATRIX.reference(), List.of(bonus(Swim.item("anti_entropy"))), List.of(), Optional.empty());

        assertThat(MatrixText.of(matrix, Paint.PLAIN))
                .contains("     9    10    B1    B2    B3    B4\n")
                .contains("  deaf  A1    100.0  " + "     .".repeat(10) + "  12.5     .     .     ."
                        + "  KILLED by anti_entropy\n");
        assertThat(MatrixJson.of(matrix).replaceAll("\\s", ""))
                .contains("\"score\":100.0,\"bonus\":87.5,\"lost\":{\"anti_entropy\":12.5}");
    }

    @Test
    void mutantsWhoseFirstFailureNamesAnotherRuleAreCountedAndListed() {
        KillMatrix matrix = new KillMatrix(
                1,
                1,
                MATRIX.reference(),
                List.of(naming("P3"), naming("M1"), naming(null)),
                List.of(),
                Optional.empty());

        assertThat(MatrixText.of(matrix, Paint.PLAIN)).contains("""
                  first failure names the mutant's rule: 1 / 3 = 33.3 % (guarantees are not run)
                    mute breaks P3, but its first failure names M1 in leave
                    mute breaks P3, but its first failure names no rule in leave
                """);
    }

    private static MutantResult naming(String rule) {
        FirstFailure first = new FirstFailure("leave", Optional.ofNullable(rule), false);
        return new MutantResult(
                MUTANT,
                Status.KILLED,
                Optional.empty(),
                Points.ZERO,
                Optional.empty(),
                Map.of(),
                List.of(),
                List.of(),
                Optional.of(first));
    }

    @Test
    void aLimitKillsButDoesNotCountForLearnersTests() {
        MutantFailures loops = new MutantFailures(Map.of("leave.ends", "TIMED_OUT"), Optional.empty(), false);

        assertThat(loops.killers()).containsExactly("leave.ends");
        assertThat(loops.failed()).isEmpty();
    }

    @Test
    void aMutantOfTheBonusMustCostNothingElse() {
        assertThat(bonus(Swim.item("anti_entropy")).isKilledAsDeclared()).isTrue();
        assertThat(bonus(Swim.item("leave")).isKilledAsDeclared()).isFalse();
    }

    @Test
    void aKillThatLeavesFullPointsSaysThatOnlyTheBonusPays() {
        MutantResult result = bonus(Swim.item("anti_entropy"));

        assertThat(result.verdict()).startsWith("killed in the bonus only");
        assertThat(result.costText()).endsWith(" in the bonus task anti_entropy");
    }

    private static MutantResult bonus(Item lost) {
        return new MutantResult(
                new KnownMutant(Swim.LAB, "deaf", "asks nobody", "A1", "kit", "anti_entropy", "", ""),
                Status.KILLED,
                Optional.empty(),
                Points.of(100),
                Optional.of(new Points(875)),
                Map.of(lost, new Points(125)),
                List.of("anti_entropy.asks"),
                List.of(),
                Optional.empty());
    }

    @Test
    void theJsonHasThePointsInTheItemsOrder() {
        assertThat(MatrixJson.of(MATRIX).replaceAll("\\s", ""))
                .contains("\"lost\":{\"ping_ack\":10.0,\"leave\":0.7},\"killedBy\"");
    }
}
