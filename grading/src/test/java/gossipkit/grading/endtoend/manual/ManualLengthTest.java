package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.fixtures.Checkout;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableBody;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Link;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first pages stay short. Words are counted as {@code wc -w} counts them. */
class ManualLengthTest {

    /** The pages in the first three rows of the index. */
    static Stream<String> procedures() {
        TableBody parts = Markdown.read(Checkout.path("grading/docs/README.md"))
                .all(TableBody.class)
                .getFirst();
        return Markdown.below(parts, TableRow.class).stream()
                .limit(3)
                .flatMap(part -> Markdown.below(part, Link.class).stream())
                .map(Link::getDestination);
    }

    @ParameterizedTest
    @MethodSource("procedures")
    void aProcedureHasUnder700Words(String page) {
        assertThat(words(TextFile.read(Checkout.path("grading/docs/" + page)))).isLessThan(700);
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
