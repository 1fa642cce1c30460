package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * What the documents show is what the kit prints today. {@code -Dguide.refresh=true} renews it, as in {@link
 * GuideTest}.
 */
class DocumentedOutputTest {

    private static final Pattern REPORT = Pattern.compile("```\n((?:not )?(?:passed|done): .*?)```", Pattern.DOTALL);
    private static final String FIELD_CHANGE = "(?m)^ {14}~ .*\n( {16}\\S.*\n)*";
    private static final int LINES_MAX = 40;

    @Test
    @Tag("ci")
    void theReadmeShowsOneRealFailureInAFewLines() throws IOException {
        // Only the step that fails keeps its fields.
        String[] aroundMark = kit("grade", "mutant:no-indirect-probe").split("(?m)^(?=  =>)", 2);
        String report = aroundMark[0].replaceAll(FIELD_CHANGE, "") + aroundMark[1];
        String failure = Stream.of(
                        "not passed: .*?\nmark .*?\n", "  \\S+  FAILED.*?(?=    replay)", "  BROKEN.*?(?=    replay)")
                .map(part -> Pattern.compile(part, Pattern.DOTALL)
                        .matcher(report)
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group())
                .collect(Collectors.joining("\n"));

        assertThat(failure.lines().count()).isLessThanOrEqualTo(LINES_MAX);
        assertShown(Path.of("../README.md"), List.of(failure));
    }

    @Test
    void theReportsInTheInstructionsAreReal() throws IOException {
        // A mutant has the fields of the reference, whose design a handout must not give away.
        String failing = kit("grade", "mutant:no-indirect-probe", "--task", "indirect_probe")
                .replaceAll(FIELD_CHANGE, "");
        // Learners have no mutants: there, it is what their own class would get.
        List<String> reports =
                List.of(kit("grade", "exercise"), failing.replace("mutant:no-indirect-probe", "exercise"));

        assertShown(Path.of("../exercise/swim/README.md"), reports);
        assertShown(Path.of("../exercise/swim/README.fr.md"), reports);
    }

    private static void assertShown(Path document, List<String> reports) throws IOException {
        String text = Files.readString(document);
        Iterator<String> real = reports.iterator();
        String renewed =
                REPORT.matcher(text).replaceAll(block -> Matcher.quoteReplacement("```\n" + real.next() + "```"));
        assertThat(real).as("reports that the document does not show").isExhausted();
        if (Boolean.getBoolean("guide.refresh")) {
            Files.writeString(document, renewed);
        } else {
            assertThat(text)
                    .as("if the change is meant, run mvn test -Dtest=DocumentedOutputTest -Dguide.refresh=true")
                    .isEqualTo(renewed);
        }
    }

    private static String kit(String... arguments) {
        StringWriter out = new StringWriter();
        CommandLine kit = Kit.commandLine(Equipment.ofKit());
        kit.setOut(new PrintWriter(out, true)).execute(arguments);
        // Each edit of a check would outdate the documents.
        return out.toString().replaceAll("(?m)^  fingerprint .*\n", "");
    }
}
