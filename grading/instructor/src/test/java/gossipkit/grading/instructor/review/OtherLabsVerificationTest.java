package gossipkit.grading.instructor.review;

import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A class of its own, so that it runs beside the flagship's {@link VerificationTest}, which takes as long. */
@Tag("weekly")
class OtherLabsVerificationTest {

    static Stream<Lab> labs() {
        return Checkout.chosenLabs().filter(lab -> !lab.equals(Labs.flagship()));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("labs")
    void eachLabKeepsAllItsPromises(Lab lab) {
        VerificationTest.assertKeepsItsPromises(lab);
    }
}
