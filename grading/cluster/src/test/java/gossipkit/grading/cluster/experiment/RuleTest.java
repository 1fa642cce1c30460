package gossipkit.grading.cluster.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cluster.experiment.Rule.Relation;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class RuleTest {

    private static final Distribution FIVE_TO_NINE =
            new Distribution(100, 0, OptionalDouble.of(5), OptionalDouble.of(7), OptionalDouble.of(9));
    private static final Distribution FIVE_TO_NEVER =
            new Distribution(100, 20, OptionalDouble.of(5), OptionalDouble.of(7), OptionalDouble.empty());

    private static Rule atMost(double limit) {
        return new Rule(Relation.AT_MOST, limit, 0);
    }

    private static Rule atLeast(double limit) {
        return new Rule(Relation.AT_LEAST, limit, 0);
    }

    private static Rule about(double value, double tolerance) {
        return new Rule(Relation.ABOUT, value, tolerance);
    }

    @Test
    void anUpperLimitMustHoldForTheWholeRange() {
        assertThat(atMost(9).finding(FIVE_TO_NINE)).isEqualTo(Finding.HOLDS);
        assertThat(atMost(8.9).finding(FIVE_TO_NINE)).isEqualTo(Finding.SOMETIMES);
        assertThat(atMost(5).finding(FIVE_TO_NINE)).isEqualTo(Finding.SOMETIMES);
        assertThat(atMost(4.9).finding(FIVE_TO_NINE)).isEqualTo(Finding.FAILS);
    }

    @Test
    void whatNeverHappensIsBelowNoLimit() {
        assertThat(atMost(1_000_000).finding(FIVE_TO_NEVER)).isEqualTo(Finding.SOMETIMES);
    }

    @Test
    void aLowerLimitMustHoldForTheWholeRange() {
        assertThat(atLeast(5).finding(FIVE_TO_NINE)).isEqualTo(Finding.HOLDS);
        assertThat(atLeast(9).finding(FIVE_TO_NINE)).isEqualTo(Finding.SOMETIMES);
        assertThat(atLeast(9.1).finding(FIVE_TO_NINE)).isEqualTo(Finding.FAILS);
    }

    @Test
    void aValueHoldsRoughlyIfOnlyTheMedianIsNear() {
        assertThat(about(7, 2).finding(FIVE_TO_NINE)).isEqualTo(Finding.HOLDS);
        assertThat(about(8, 1).finding(FIVE_TO_NINE)).isEqualTo(Finding.ROUGHLY);
        assertThat(about(9, 1).finding(FIVE_TO_NINE)).isEqualTo(Finding.FAILS);
        assertThat(about(7, 2).finding(FIVE_TO_NEVER)).isEqualTo(Finding.ROUGHLY);
    }

    @Test
    void rulesAreToldInWords() {
        assertThat(atMost(7).text(Spelling.WHOLE)).isEqualTo("at most 7");
        assertThat(atLeast(99).text(Spelling.PERCENT)).isEqualTo("at least 99.0 %");
        assertThat(about(2, 0.35).text(Spelling.HUNDREDTHS)).isEqualTo("2.00, give or take 0.35");
    }
}
