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
    private static final Pattern ZIP_COMMAND = Pattern.compile("(?m)^kit +(.*)");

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

    /** The README and the English pages of both {@code docs} folders. */
    static List<Path> ofManual(Path root) throws IOException {
        return of(root).stream()
                .filter(page ->
                        page.getParent().equals(root) || page.getParent().endsWith("docs"))
                .filter(page -> !page.toString().endsWith(".fr.md"))
                .toList();
    }

    /** The words after each {@code grading/kit} in the code of that page. */
    static List<List<String>> commands(Path page) {
        return commands(page, COMMAND);
    }

    /** The words after each {@code kit}, as users of the zip type it, in the code of that page. */
    static List<List<String>> zipCommands(Path page) {
        return commands(page, ZIP_COMMAND);
    }

    private static List<List<String>> commands(Path page, Pattern pattern) {
        Markdown text = Markdown.read(page);
        return Stream.concat(
                        text.all(Code.class).stream().map(Code::getLiteral),
                        text.all(FencedCodeBlock.class).stream().map(FencedCodeBlock::getLiteral))
                .flatMap(code -> pattern.matcher(code).results())
                .map(command -> List.of(command.group(1).split(" +")))
                .toList();
    }
}
