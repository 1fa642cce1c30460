package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Each replay command that a grade prints or writes fails as its report says, when its reader runs it. */
@Tag("ci")
class ReplayLinesTest {

    /** A shell needs quotes around the subject, which HTML, XML and JSON escape in their ways. */
    private static final Pattern QUOTE = Pattern.compile("&#34;|&#39;|&quot;|&apos;|\\\\\"|'");

    private static final Pattern COMMAND = Pattern.compile("kit replay \"?([^\\s\"]+)\"? (\"[^\"]+\"|[^\\s<\\\\]+)");

    @TempDir
    private Path folder;

    @Test
    void afterAGradeOfAFolderEachFormatReplaysThatFolder() throws IOException, Ungradable {
        Path code = Files.createDirectory(folder.resolve("old try"));
        Map<String, String> files = new Subjects()
                .find("mutant:a-delete-answers-nothing-new")
                .base()
                .files();
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(code.resolve(Path.of(file.getKey()).getFileName()), file.getValue());
        }
        Path out = folder.resolve("out");

        String screen =
                KitRun.of("grade", code, "--isolation", "none", "--out", out).out();

        Set<String> commands = commandsIn(screen);
        assertThat(commands).isNotEmpty();
        for (String name :
                List.of("report.html", "report.txt", "report.md", "junit.xml", "gradescope.json", "classroom.json")) {
            Set<String> inFile = commandsIn(Files.readString(out.resolve(name)));
            assertThat(inFile).as(name).isNotEmpty();
            commands.addAll(inFile);
        }
        JsonNode report = Json.MAPPER.readTree(Files.readString(out.resolve("report.json")));
        assertThat(commands).allSatisfy(command -> assertFailsAsReported(command, report));
    }

    /** Each as its run, a space and its subject. */
    private static Set<String> commandsIn(String text) {
        Set<String> commands = new TreeSet<>();
        COMMAND.matcher(QUOTE.matcher(text).replaceAll("\""))
                .results()
                .forEach(command ->
                        commands.add(command.group(1) + " " + command.group(2).replace("\"", "")));
        return commands;
    }

    private static void assertFailsAsReported(String command, JsonNode report) {
        String[] runAndSubject = command.split(" ", 2);
        String id = runAndSubject[0].split("~")[0];
        JsonNode check = report.findParents("replay").stream()
                .filter(node -> node.path("replay").asString().startsWith(id + "~"))
                .findFirst()
                .orElseThrow();

        String replayed = KitRun.of("replay", runAndSubject[0], runAndSubject[1], "--isolation", "none")
                .ending(1);

        String found =
                check.path(check.has("found") ? "found" : "message").asString().replaceFirst("(?s).*found: ", "");
        assertThat(replayed)
                .contains(id + "  " + check.path("outcome").asString())
                .containsIgnoringWhitespaces(found);
    }
}
