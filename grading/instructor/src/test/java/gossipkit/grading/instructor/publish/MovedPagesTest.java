package gossipkit.grading.instructor.publish;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Checkout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MovedPagesTest {

    @ParameterizedTest
    @ValueSource(strings = {"ALLOWED", "DEBUGGING", "DIAGRAMS", "GRADING", "LIMITS", "MARKING", "MARKING.fr", "SITES"})
    void aLinkToAPageOfAnEarlierReleaseLeadsToAPage(String page) {
        assertThat(Checkout.path("exercise/swim").resolve(MovedPages.redirect("../docs/" + page + ".md")))
                .exists();
    }

    @Test
    void fragmentsAndALabsOwnPagesStay() {
        assertThat(MovedPages.redirect("[a](../docs/MARKING.md#passing) [b](MARKING.md)"))
                .isEqualTo("[a](../docs/GRADING.md#passing) [b](MARKING.md)");
    }
}
