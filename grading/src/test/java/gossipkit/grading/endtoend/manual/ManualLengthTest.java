package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.fixtures.Checkout;
import java.nio.file.Path;
import org.commonmark.node.ListItem;
import org.junit.jupiter.api.Test;

/** The first pages of the manual stay short. Words are counted as {@code wc -w} counts them. */
class ManualLengthTest {

    @Test
    void theTutorialHasUnder1000Words() {
        assertThat(words(Checkout.path("grading/docs/TUTORIAL.md"))).isLessThan(1_000);
    }

    @Test
    void theGlossaryHasAtMost15Terms() {
        String glossary = TextFile.read(Checkout.path("grading/docs/GLOSSARY.md"));

        assertThat(Markdown.of(glossary).all(ListItem.class)).hasSizeBetween(1, 15);
    }

    private static int words(Path page) {
        return TextFile.read(page).strip().split("\\s+").length;
    }
}
