package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.report.text.MarkdownText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the first page of a handout says of the labs in it. */
record Overview(HandoutFiles files) {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

    /** Fills in the names in braces. If a teacher's page is the first one, the kit's gets another name. */
    void write(List<Lab> labs, HandoutProjects projects) {
        Lab first = labs.get(0);
        Item task = first.exercise().items().get(0);
        String documents = Stream.concat(labs.stream().map(Lab::id), Stream.of("docs"))
                .flatMap(folder -> documents("exercise/" + folder + "/"))
                .collect(Collectors.joining("\n"));
        String licence = files.ofTeachers().isEmpty()
                ? "[MIT](LICENSE)."
                : "[MIT](grading/LICENSE), except for your instructor's own labs.";
        String others =
                projects.byLab().isEmpty() ? "" : "\nThese labs are projects of their own:\n\n" + projects.overview();
        Map<String, String> values = Map.of(
                "lab", first.id(),
                "guide",
                        guide(first)
                                .map(" Then %s leads through the first hour."::formatted)
                                .orElse(""),
                "item", task.id(),
                "test", TaskTests.nameOf(task),
                "labs", labs.stream().map(this::row).collect(Collectors.joining("\n")),
                "projects", others,
                "documents", documents,
                "licence", licence);
        String text = PLACEHOLDER
                .matcher(files.text(Contents.README))
                .replaceAll(name -> Matcher.quoteReplacement(values.getOrDefault(name.group(1), name.group())));
        String title = first.terms().course().map(MarkdownText::escape).orElse(heading(text));
        String page = files.ofTeachers().containsKey(Contents.README) ? "LABS.md" : Contents.README;
        files.add(page, text.replaceFirst("(?m)^# .*", Matcher.quoteReplacement("# " + title)));
    }

    private Optional<String> guide(Lab lab) {
        return Optional.of("exercise/" + lab + "/GUIDE.md")
                .filter(page ->
                        files.ofKit().containsKey(page) && !lab.marking().isShort())
                .map("[the guide](%s)"::formatted);
    }

    private String row(Lab lab) {
        String file = lab.exercise().file();
        return "| `%s` | [%s](exercise/%1$s/README.md)%5$s%6$s | [`%s`](exercise/src/main/java/gossipkit/exercise/%1$s/%3$s) | %4$s |"
                .formatted(
                        lab,
                        lab.title(),
                        file,
                        lab.hoursInCourse().text(),
                        lab.terms()
                                .deadline()
                                .map(time -> ", due **" + MarkdownText.escape(time) + "**")
                                .orElse(""),
                        guide(lab).map(", with "::concat).orElse(""));
    }

    /** A row for each page in that folder, with its title. */
    private Stream<String> documents(String folder) {
        return files.ofKit().keySet().stream()
                .filter(path -> path.startsWith(folder) && path.endsWith(".md"))
                .map(path -> "| [`%s`](%1$s) | %s |".formatted(path, heading(files.text(path))));
    }

    private static String heading(String document) {
        return document.lines()
                .filter(line -> line.startsWith("# "))
                .map(line -> line.substring(2))
                .findFirst()
                .orElse("");
    }
}
