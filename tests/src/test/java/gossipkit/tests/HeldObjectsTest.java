package gossipkit.tests;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class HeldObjectsTest {

    private static void demandBounded(OptionalLong before, OptionalLong after) {
        HeldObjects.demandBounded("M1", "node1", before, after, 10, "100 more calls");
    }

    @Test
    void growthUpToTheLimitBreaksTheRule() {
        demandBounded(OptionalLong.of(50), OptionalLong.of(59));

        assertThatThrownBy(() -> demandBounded(OptionalLong.of(50), OptionalLong.of(60)))
                .hasMessage(
                        "M1: expected about 50 objects in node1, as many as it held before 100 more calls, found 60");
    }

    @Test
    void withoutAGraderThereIsNothingToCompare() {
        assertThatCode(() -> demandBounded(OptionalLong.empty(), OptionalLong.empty()))
                .doesNotThrowAnyException();
    }
}
