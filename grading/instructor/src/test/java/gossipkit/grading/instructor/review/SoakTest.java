package gossipkit.grading.instructor.review;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.submission.Budget;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** {@link VerificationTest} holds the reference and all variants of each lab to this margin. */
class SoakTest {

    private final Budget used = new Budget();

    @Test
    void oneCallMayTakeAFifthOfItsLimit() {
        used.spendSteps(2_000_000);
        assertThat(Soak.nearLimit(used)).isEmpty();

        used.spendSteps(2_000_001);
        assertThat(Soak.nearLimit(used))
                .contains("one call took 2,000,001 steps, more than a fifth of the limit of 10,000,000");
    }

    @Test
    void aGradeMayTakeAFifthOfItsLimit() {
        IntStream.range(0, 200).forEach(call -> used.spendSteps(1_000_000));
        assertThat(Soak.nearLimit(used)).isEmpty();

        used.spendSteps(1);
        assertThat(Soak.nearLimit(used)).get().asString().startsWith("the grade took 200,000,001 steps");
    }
}
