package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class SurvivorsCommandTest {

    private static final String SOURCE = "exercise/src/main/java/gossipkit/exercise/sets/ReplicatedSet.java";
    private static final String RESULTS = "exercise/target/pit-reports/mutations.xml";

    @TempDir
    private Path kit;

    @BeforeEach
    void runPit() throws IOException {
        OutputFolder.writeFile(kit.resolve(SOURCE), "class ReplicatedSet {\n    if (a > b) seen.clear();\n}\n");
        Files.setLastModifiedTime(kit.resolve(SOURCE), FileTime.fromMillis(0));
        OutputFolder.writeFile(
                kit.resolve(RESULTS),
                "<mutations>"
                        + mutation("sets", "SURVIVED", 2, "removed call to java/util/Set::clear")
                        + mutation("sets", "SURVIVED", 2, "changed conditional boundary")
                        + mutation("sets", "TIMED_OUT", 2, "negated conditional")
                        + mutation("sets", "NO_COVERAGE", 3, "negated conditional")
                        + mutation("seal", "NO_COVERAGE", 3, "negated conditional")
                        + "</mutations>");
    }

    @Test
    void showsEachSurvivorBelowItsLineAndNoLabWithoutTests() {
        assertThat(survivors()).startsWith("\n" + SOURCE + """

                    2 | if (a > b) seen.clear();
                      |   survived: changed conditional boundary
                      |   survived: removed call to Set.clear
                  no test runs line 3 in merge

                sets: your tests notice 1 of 4 changes; 2 survived, 1 in code that no test runs
                """).doesNotContain("seal");
    }

    @Test
    void aLabWithoutTestsSaysWhereTheyGo() {
        assertThat(survivors("seal")).contains("put tests into exercise/src/test/java/gossipkit/exercise/seal");
    }

    @Test
    void resultsFromBeforeAnEditAreRefused() throws IOException {
        long written = Files.getLastModifiedTime(kit.resolve(RESULTS)).toMillis();
        Files.setLastModifiedTime(kit.resolve(SOURCE), FileTime.fromMillis(written + 5_000));

        assertThat(survivors())
                .isEqualTo("ReplicatedSet.java has changed since PIT ran: run ./mvnw -Pmutation verify again");
    }

    private static String mutation(String lab, String status, int line, String description) {
        return """
                <mutation status='%s'><sourceFile>ReplicatedSet.java</sourceFile>
                <mutatedClass>gossipkit.exercise.%s.ReplicatedSet</mutatedClass>
                <mutatedMethod>lambda$merge$0</mutatedMethod>
                <lineNumber>%d</lineNumber><description>%s</description></mutation>
                """.formatted(status, lab, line, description);
    }

    private String survivors(String... arguments) {
        StringWriter said = new StringWriter();
        Subjects subjects = new Subjects(new KitFolder(kit));
        Equipment equipment = new Equipment(
                subjects, subjects, IsolatedSubjects::start, CheckCatalogue::of, SuiteSettings.explaining(), List::of);
        new CommandLine(new SurvivorsCommand().using(equipment))
                .setOut(new PrintWriter(said))
                .setExecutionExceptionHandler((error, command, parsed) -> {
                    said.append(error.getMessage());
                    return ExitStatus.USAGE.code();
                })
                .execute(arguments);
        return said.toString();
    }
}
