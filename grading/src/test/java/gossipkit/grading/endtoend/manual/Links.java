package gossipkit.grading.endtoend.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.commonmark.node.Image;

/** Follows the links of the pages in a checkout, a handout or the zip. */
final class Links {

    private final Map<Path, List<String>> anchors = new HashMap<>();

    List<String> brokenIn(Path root) throws IOException {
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

    static List<Path> targets(Path page) {
        return links(page).map(link -> target(page, link)).toList();
    }

    private static Path target(Path page, String link) {
        String file = link.split("#", 2)[0];
        return file.isEmpty() ? page : page.resolveSibling(file).normalize();
    }
}
