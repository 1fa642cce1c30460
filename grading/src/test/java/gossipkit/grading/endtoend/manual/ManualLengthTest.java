package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.fixtures.Checkout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first pages stay short. Words are counted as {@code wc -w} counts them. */
class ManualLengthTest {

    @Test
    void theTutorialHasUnder900Words() {
        assertThat(words(TextFile.read(Checkout.path("grading/docs/TUTORIAL.md"))))
                .isLessThan(900);
    }

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "README.fr.md"})
    void theFirstPageOfSwimHasUnder775Words(String name) {
        String[] sections =
                TextFile.read(Checkout.path("exercise/swim/" + name)).split("\\R## ");

        assertThat(sections[1]).contains("| 10 `fanout_limit` |");
        assertThat(words(sections[0]) + words(sections[1])).isLessThan(775);
    }

    private static int words(String text) {
        return text.strip().split("\\s+").length;
    }
}
