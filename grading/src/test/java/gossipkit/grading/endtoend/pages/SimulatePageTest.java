package gossipkit.grading.endtoend.pages;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.report.Schemas;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What {@code exercise/docs/SIMULATE.md} tells to type works. */
class SimulatePageTest {

    private static final String COMMAND = "grading/kit simulate ";
    private static final Path KIT = KitFolder.find().root();

    @TempDir
    private Path folder;

    static Stream<String> commands() throws IOException {
        return page().lines().filter(line -> line.startsWith(COMMAND)).map(line -> line.substring(COMMAND.length()));
    }

    private static String page() throws IOException {
        return Files.readString(KIT.resolve("exercise/docs/SIMULATE.md"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    @Tag("weekly")
    void everyCommandOfThePageWorks(String command) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        boolean claims = command.contains("--claims");
        int status = Kit.commandLine(Equipment.ofKit())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments(claims ? command + " --json" : command));
        assertThat(err.toString()).isEmpty();
        assertThat(status).isZero();
        assertThat(out.toString()).isNotBlank();
        if (claims) {
            Schemas.assertValid("simulate-claims", out.toString());
        }
    }

    /** With the reference in the place of the learner's class, and files where they belong. */
    private String[] arguments(String command) {
        List<String> words = List.of(command.split(" "));
        String first = words.get(0);
        boolean namesSubject = Labs.has(first) || first.startsWith("mutant:");
        String subject = Labs.has(first) ? "solution:" + first : namesSubject ? first : "solution";
        List<String> arguments = new ArrayList<>(List.of("simulate", subject));
        for (String word : words.subList(namesSubject ? 1 : 0, words.size())) {
            boolean isFile = word.startsWith("exercise/");
            boolean isPage = word.endsWith(".html");
            arguments.add(
                    isFile
                            ? KIT.resolve(word).toString()
                            : isPage ? folder.resolve(word).toString() : word);
        }
        return arguments.toArray(String[]::new);
    }
}
