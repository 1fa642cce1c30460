package gossipkit.grading.mutation.report;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.mutation.MutantResult.Status;
import gossipkit.grading.mutation.PitFindings;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.PitResults;
import gossipkit.grading.mutation.SmallReport;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;

class MinimumScoreTest {

    private static final PitOutcome ALL = outcome("KILLED", "KILLED");
    private static final PitOutcome TWO_THIRDS = outcome("KILLED", "KILLED", "SURVIVED");

    @Test
    void eachScoreMustReachItWithoutRounding() {
        assertThat(shortfalls("66.66", ALL, TWO_THIRDS)).isEmpty();
        assertThat(shortfalls("100", ALL, ALL)).isEmpty();
        assertThat(shortfalls("66.67", ALL, TWO_THIRDS))
                .containsExactly(
                        "swim: PIT on the variants, without excluded mutants: 2 / 3 = 66.6 % is below 66.67 %");
        assertThat(shortfalls("70", TWO_THIRDS, ALL)).singleElement().asString().contains("reference");
        assertThat(new MinimumScore(new BigDecimal("51"), lab -> true).shortfalls(SmallReport.report()))
                .contains("swim: written mutants: 1 / 2 = 50.0 % is below 51 %");
    }

    @Test
    void whatIsStaleOrAReferenceThatPitHasNotSeenDoesNotReachIt() {
        assertThat(shortfalls("0", PitOutcome.missing("reference", false), ALL))
                .containsExactly("swim: PIT on the reference: not run. Add --with-pit");
        assertThat(shortfalls("0", ALL, PitOutcome.missing("variant a", true)))
                .containsExactly("swim: PIT on the variants: stale. Add --with-pit");
        assertThat(shortfalls("0", ALL, PitOutcome.missing("variant a", false))).isEmpty();
    }

    private static List<String> shortfalls(String percent, PitOutcome reference, PitOutcome variant) {
        InstructorReport killed = SmallReport.report(List.of(SmallReport.ANSWERS), Status.KILLED);
        return new MinimumScore(new BigDecimal(percent), lab -> true)
                .shortfalls(SmallReport.with(killed, new PitFindings(reference, List.of(variant))));
    }

    private static PitOutcome outcome(String... statuses) {
        return SmallReport.ofReference(new PitResults(List.of(statuses).stream()
                .map(status -> SmallReport.mutation("MathMutator", status))
                .toList()));
    }
}
