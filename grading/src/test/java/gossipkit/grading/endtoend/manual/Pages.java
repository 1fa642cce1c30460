package gossipkit.grading.endtoend.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;

/** Finds the pages of the manual, in the repository or in a handout. */
final class Pages {

    private static final Pattern COMMAND = Pattern.compile("grading/kit +([^#\n]*[^#\\s])");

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

    /** The words after each {@code grading/kit} in the code of that page. */
    static List<List<String>> commands(Path page) {
        Markdown text = Markdown.read(page);
        return Stream.concat(
                        text.all(Code.class).stream().map(Code::getLiteral),
                        text.all(FencedCodeBlock.class).stream().map(FencedCodeBlock::getLiteral))
                .flatMap(code -> COMMAND.matcher(code).results())
                .map(command -> List.of(command.group(1).split(" +")))
                .toList();
    }
}
