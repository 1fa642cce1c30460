package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.report.text.MarkdownText;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the first page of a handout says of the labs in it. */
final class Overview {

    private Overview() {}

    /**
     * The page, with what is said of the labs in place of the names in braces.
     *
     * @param page the text for all labs
     * @param files those of the handout, by path
     */
    static String fill(String page, Collection<Lab> labs, SortedMap<String, byte[]> files) {
        Lab first = labs.iterator().next();
        Item task = first.exercise().items().get(0);
        String start = guide(first, files).orElse("[the instructions](exercise/" + first + "/README.md)");
        String documents = Stream.concat(labs.stream().map(Lab::id), Stream.of("docs"))
                .flatMap(folder -> documents("exercise/" + folder + "/", files))
                .collect(Collectors.joining("\n"));
        String text = page.replace("{lab}", first.id())
                .replace("{start}", start)
                .replace("{item}", task.id())
                .replace("{test}", TaskTests.nameOf(task))
                .replace("{labs}", labs.stream().map(lab -> row(lab, files)).collect(Collectors.joining("\n")))
                .replace("{documents}", documents);
        String title = first.terms().course().map(MarkdownText::escape).orElse(heading(text));
        return text.replaceFirst("(?m)^# .*", Matcher.quoteReplacement("# " + title));
    }

    private static Optional<String> guide(Lab lab, Map<String, byte[]> files) {
        return Optional.of("exercise/" + lab + "/GUIDE.md")
                .filter(files::containsKey)
                .map("[the guide](%s)"::formatted);
    }

    private static String row(Lab lab, Map<String, byte[]> files) {
        String file = lab.exercise().file();
        return "| `%s` | [%s](exercise/%1$s/README.md)%5$s%6$s | [`%s`](exercise/src/main/java/gossipkit/exercise/%1$s/%3$s) | %4$s |"
                .formatted(
                        lab,
                        lab.title(),
                        file,
                        lab.hours().text(),
                        lab.terms()
                                .deadline()
                                .map(time -> ", due **" + MarkdownText.escape(time) + "**")
                                .orElse(""),
                        guide(lab, files).map("; start with "::concat).orElse(""));
    }

    /** A row for each page in that folder, with its title. */
    private static Stream<String> documents(String folder, SortedMap<String, byte[]> files) {
        return files.keySet().stream()
                .filter(path -> path.startsWith(folder) && path.endsWith(".md"))
                .map(path -> "| [`%s`](%1$s) | %s |"
                        .formatted(path, heading(new String(files.get(path), StandardCharsets.UTF_8))));
    }

    private static String heading(String document) {
        return document.lines()
                .filter(line -> line.startsWith("# "))
                .map(line -> line.substring(2))
                .findFirst()
                .orElse("");
    }
}
