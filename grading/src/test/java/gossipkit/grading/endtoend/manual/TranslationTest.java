package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.ListItem;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Each French page says what the English one says, as far as their form can tell. */
@ParameterizedClass
@MethodSource("frenchPages")
class TranslationTest {

    private static final Pattern UNTRANSLATED = Pattern.compile("[A-Z]\\d|\\d+");

    private final Map<Path, List<String>> headings = new HashMap<>();
    private final Path englishPage;
    private final Path frenchPage;
    private final Markdown english;
    private final Markdown french;

    TranslationTest(Path frenchPage) {
        this.frenchPage = frenchPage;
        englishPage = Path.of(inEnglish(frenchPage.toString()));
        english = Markdown.read(englishPage);
        french = Markdown.read(frenchPage);
    }

    /** The quiz has a test of its own. */
    static Stream<Path> frenchPages() throws IOException {
        return Pages.of(Path.of("..")).stream()
                .filter(page -> page.toString().endsWith(".fr.md") && !page.endsWith("QUIZ.fr.md"));
    }

    @Test
    void headingsHaveTheSameLevels() {
        assertThat(levels(french)).isEqualTo(levels(english));
    }

    @Test
    void rulesStandInTheSameOrder() {
        assertThat(french.ruleAnchors()).isEqualTo(english.ruleAnchors());
    }

    @Test
    void paragraphsAndListsAreAsMany() {
        assertThat(french.all(Paragraph.class)).hasSameSizeAs(english.all(Paragraph.class));
        assertThat(french.all(ListItem.class)).hasSameSizeAs(english.all(ListItem.class));
    }

    @Test
    void everyRuleSpeaksOfTheSameCallsSettingsAndRules() {
        List<ListItem> rules = rules(english);
        List<ListItem> translated = rules(french);
        assertThat(rules).hasSameSizeAs(english.ruleAnchors());
        assertThat(translated).hasSameSizeAs(rules);
        for (int rule = 0; rule < rules.size(); rule++) {
            assertThat(names(translated.get(rule)))
                    .as(english.ruleAnchors().get(rule))
                    .isEqualTo(names(rules.get(rule)));
        }
    }

    @Test
    void whatTheKitPrintsAndWhatIsCodeIsTheSame() {
        List<FencedCodeBlock> blocks = english.all(FencedCodeBlock.class);
        List<FencedCodeBlock> translated = french.all(FencedCodeBlock.class);
        assertThat(translated).hasSameSizeAs(blocks);
        for (int block = 0; block < blocks.size(); block++) {
            String text = blocks.get(block).getLiteral();
            if (text.startsWith("Gossip Kit ") || blocks.get(block).getInfo().equals("java")) {
                assertThat(translated.get(block).getLiteral()).isEqualTo(text);
            }
            assertThat(translated.get(block).getLiteral().lines())
                    .hasSameSizeAs(text.lines().toList());
        }
    }

    @Test
    void tablesHaveTheSameRowsAndTheSameNames() {
        List<TableRow> rows = english.all(TableRow.class);
        List<TableRow> translated = french.all(TableRow.class);
        assertThat(translated).hasSameSizeAs(rows);
        for (int row = 0; row < rows.size(); row++) {
            assertThat(Markdown.below(translated.get(row), TableCell.class))
                    .hasSameSizeAs(Markdown.below(rows.get(row), TableCell.class));
            assertThat(names(translated.get(row))).isEqualTo(names(rows.get(row)));
        }
    }

    @Test
    void linksLeadToTheSamePlaces() {
        assertThat(places(frenchPage)).isEqualTo(places(englishPage));
    }

    private static List<Integer> levels(Markdown document) {
        return document.all(Heading.class).stream().map(Heading::getLevel).toList();
    }

    private static List<ListItem> rules(Markdown document) {
        return document.all(ListItem.class).stream()
                .filter(item -> Markdown.textOf(item).matches("(?s)[A-Z]\\d .*"))
                .toList();
    }

    /** What no language translates: code, numbers, the names of rules. */
    private static Set<String> names(Node node) {
        return Stream.concat(
                        Markdown.below(node, Code.class).stream().map(Code::getLiteral),
                        UNTRANSLATED.matcher(Markdown.textOf(node)).results().map(name -> name.group()))
                .collect(TreeSet::new, Set::add, Set::addAll);
    }

    /** Where each link leads, in no language: a file by its English name, and a heading by its position. */
    private List<String> places(Path page) {
        return Markdown.read(page).links().stream()
                .map(link -> place(page, link))
                .toList();
    }

    private String place(Path page, String link) {
        String[] parts = link.split("#", 2);
        if (parts.length == 1) {
            return inEnglish(link);
        }
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        int heading = headings.computeIfAbsent(
                        target, file -> Markdown.read(file).headingAnchors())
                .indexOf(parts[1]);
        return inEnglish(parts[0]) + "#" + (heading < 0 ? parts[1] : heading);
    }

    private static String inEnglish(String file) {
        return file.replace(".fr.md", ".md");
    }
}
