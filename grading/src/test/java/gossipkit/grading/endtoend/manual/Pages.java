package gossipkit.grading.endtoend.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the pages of the manual, in the repository or in a handout. */
final class Pages {

    private Pages() {}

    /** The README, the pages of each lab, and both {@code docs} folders. Templates of pages are not among them. */
    static List<Path> of(Path root) throws IOException {
        List<Path> pages = new ArrayList<>(List.of(root.resolve("README.md")));
        for (String folder : List.of("exercise", "grading")) {
            try (Stream<Path> files = Files.walk(root.resolve(folder), 2)) {
                files.filter(file -> file.toString().endsWith(".md"))
                        .filter(file -> !file.getParent().endsWith("target"))
                        .sorted()
                        .forEach(pages::add);
            }
        }
        return pages;
    }
}
