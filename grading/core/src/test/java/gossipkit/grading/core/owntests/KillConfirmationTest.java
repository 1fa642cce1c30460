package gossipkit.grading.core.owntests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KillConfirmationTest {

    @Test
    void theOrdersAreCountedByTheBinomialCoefficient() {
        assertThat(new KillConfirmation(12, 12).orders()).isEqualTo(2_704_156);
        assertThat(new KillConfirmation(4, 6).orders()).isEqualTo(210);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "1, 100", "7, 5", "131, 1", "131, 100"})
    void allTestsTogetherGuessRightLessThanOnceInAMillion(int mutants, int tests) {
        assertThat((double) tests / KillConfirmation.of(mutants, tests).orders())
                .isLessThan(1e-6);
    }

    @Test
    void oneMutantNeedsAsManyRunsAsItsOriginalAndManyShareThoseOnTheOriginal() {
        assertThat(KillConfirmation.of(1, 1).runs(1)).isEqualTo(23);
        assertThat(KillConfirmation.of(20, 1).runs(20)).isLessThan(20 * 23 / 2);
    }

    @Test
    void eachSecretOrderIsAnotherOneOfTheSameRuns() {
        KillConfirmation plan = new KillConfirmation(16, 30);
        List<String> one = plan.secretOrder(List.of("a", "b"), "original");
        List<String> other = plan.secretOrder(List.of("a", "b"), "original");

        assertThat(one).containsExactlyInAnyOrderElementsOf(other).isNotEqualTo(other);
        assertThat(Collections.frequency(one, "b")).isEqualTo(16);
        assertThat(Collections.frequency(one, "original")).isEqualTo(30);
    }
}
