package gossipkit.solution.sketch;

import static org.assertj.core.api.Assertions.assertThatCode;

import gossipkit.sketch.Hasher;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Subject;
import gossipkit.tests.sketch.history.Workload;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The guarantees declare no false alarms. That is true if no salt that a seed can choose is unlucky. */
class WorkloadTest {

    @AfterEach
    void unbind() {
        Subject.bind(null, 0);
    }

    @Test
    @Tag("ci")
    void theReferenceKeepsTheGuaranteesWithEverySalt() {
        Subject.bind((type, arguments) -> new SetSketch((SketchSettings) arguments[0], (Hasher) arguments[1]), 0);

        for (int salt = 0; salt < Workload.SALTS; salt++) {
            Workload workload = new Workload(salt);

            assertThatCode(() -> {
                        workload.demandNoFalseNegative();
                        workload.demandFewFalsePositives();
                        workload.demandNearEstimates();
                        workload.demandSameEstimateAfterGossip();
                    })
                    .as("salt %d", salt)
                    .doesNotThrowAnyException();
        }
    }
}
