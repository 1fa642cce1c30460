package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.node.Image;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every link on a page leads to a file, and to a place in it, that exist. */
class LinksTest {

    private static final Path KIT = Checkout.KIT.root();
    private static final Pattern PAGE = Pattern.compile("\\b(exercise|grading|tests)/[\\w/-]+(\\.fr)?\\.md\\b");

    private final Map<Path, List<String>> anchors = new HashMap<>();

    @Test
    void noLinkInTheRepositoryIsBroken() throws IOException {
        assertThat(brokenLinks(KIT)).isEmpty();
    }

    @Test
    @Tag("slow")
    void aHandoutWithoutSwimHasThePagesForAllLabsAndNoBrokenLink(@TempDir Path folder) throws IOException {
        Path handout = handOut("seal", folder);

        assertThat(handout.resolve("exercise/swim")).doesNotExist();
        assertThat(targets(handout.resolve("README.md")))
                .contains(handout.resolve("exercise/docs/MARKING.md"))
                .containsAll(Pages.of(handout).stream().skip(1).toList());
        assertThat(brokenLinks(handout)).isEmpty();
    }

    @Test
    @Tag("exhaustive")
    @Tag("weekly")
    void aHandoutOfAllLabsHasNoBrokenLink(@TempDir Path folder) throws IOException {
        assertThat(brokenLinks(handOut("all", folder))).isEmpty();
    }

    @Test
    void theReadmeLinksToEveryEnglishPageOfTheDocs() throws IOException {
        assertThat(Pages.of(KIT))
                .filteredOn(page -> page.getParent().endsWith("docs"))
                .filteredOn(page -> !page.toString().endsWith(".fr.md"))
                .isNotEmpty()
                .isSubsetOf(targets(KIT.resolve("README.md")));
    }

    @Test
    void everyPageThatAMessageOrCommentNamesExists() throws IOException {
        List<String> named = new ArrayList<>();
        for (Path source : mainSources()) {
            PAGE.matcher(Files.readString(source))
                    .results()
                    .map(MatchResult::group)
                    .forEach(named::add);
        }

        assertThat(named)
                .isNotEmpty()
                .allSatisfy(page -> assertThat(KIT.resolve(page)).exists());
    }

    private static List<Path> mainSources() throws IOException {
        Pattern source = Pattern.compile("(\\w+/){1,2}src/main/.*\\.(java|jte|json|yaml|md|txt)");
        try (Stream<Path> files = Files.walk(KIT)) {
            return files.filter(file -> source.matcher(
                                    KIT.relativize(file).toString().replace('\\', '/'))
                            .matches())
                    .toList();
        }
    }

    private static Path handOut(String lab, Path folder) {
        Path handout = folder.resolve("handout");
        KitRun.of("handout", handout, "--lab", lab).ending(0);
        return handout;
    }

    private List<String> brokenLinks(Path root) throws IOException {
        return Pages.of(root).stream()
                .flatMap(page -> links(page)
                        .filter(link -> !leadsSomewhere(root, page, link))
                        .map(link -> root.relativize(page) + ": " + link))
                .toList();
    }

    private boolean leadsSomewhere(Path root, Path page, String link) {
        Path target = target(page, link);
        int hash = link.indexOf('#');
        return target.startsWith(root)
                && Files.exists(target)
                && (hash < 0
                        || anchors.computeIfAbsent(
                                        target, file -> Markdown.read(file).anchors())
                                .contains(link.substring(hash + 1)));
    }

    private static Stream<String> links(Path page) {
        Markdown text = Markdown.read(page);
        return Stream.concat(
                        text.links().stream(), text.all(Image.class).stream().map(Image::getDestination))
                .filter(link -> !link.matches("https?://.*"));
    }

    private static List<Path> targets(Path page) {
        return links(page).map(link -> target(page, link)).toList();
    }

    private static Path target(Path page, String link) {
        String file = link.split("#", 2)[0];
        return file.isEmpty() ? page : page.resolveSibling(file).normalize();
    }
}
