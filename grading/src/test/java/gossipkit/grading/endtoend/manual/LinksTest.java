package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every link in a document leads to a file, and to a place in it, that exist. */
class LinksTest {

    private final Map<Path, Set<String>> anchors = new HashMap<>();

    static List<Path> documents() throws IOException {
        List<Path> documents = new ArrayList<>();
        Stream<Path> labs = Labs.all().stream().map(KitFolder.find()::instructions);
        for (Path folder : Stream.concat(Stream.of(Path.of(".."), Path.of("../grading")), labs)
                .toList()) {
            try (Stream<Path> files = Files.list(folder)) {
                files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(documents::add);
            }
        }
        return documents;
    }

    @ParameterizedTest
    @MethodSource("documents")
    void everyLinkLeadsSomewhere(Path document) {
        assertThat(Markdown.read(document).links())
                .filteredOn(link -> !link.matches("https?://.*"))
                .filteredOn(link -> !leadsSomewhere(document, link))
                .as("broken links of " + document)
                .isEmpty();
    }

    private boolean leadsSomewhere(Path document, String link) {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? document : document.resolveSibling(parts[0]);
        return Files.exists(target)
                && (parts.length == 1
                        || anchors.computeIfAbsent(
                                        target,
                                        file -> Set.copyOf(Markdown.read(file).anchors()))
                                .contains(parts[1]));
    }
}
