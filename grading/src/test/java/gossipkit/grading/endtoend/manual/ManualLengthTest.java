package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.fixtures.Checkout;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The tutorial stays short. Words are counted as {@code wc -w} counts them. */
class ManualLengthTest {

    @Test
    void theTutorialHasUnder700Words() {
        assertThat(words(Checkout.path("grading/docs/TUTORIAL.md"))).isLessThan(700);
    }

    private static int words(Path page) {
        return TextFile.read(page).strip().split("\\s+").length;
    }
}
