package gossipkit.grading.endtoend.install;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.search.Subjects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs the README's Maven lines in one clone. The tests that build the fewest modules come first. */
@Tag("weekly")
@EnabledOnOs(OS.LINUX)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MavenLinesIT {

    private static final int GREEN = 0;
    private static final int RED = 1;
    private static final String STARTER = "exercise/src/main/java/gossipkit/exercise/swim";

    private static Machine machine;
    private static Path clone;
    private static Path repository;

    @BeforeAll
    static void cloneWithNothingInstalled() throws Exception {
        Stream.of("git", "mvn").forEach(Programs::require);
        machine = new Machine();
        clone = machine.cloneCheckout();
        repository = Files.createDirectory(machine.folder().resolve("repository"));
        try (Stream<Path> groups = Files.list(Machine.MAVEN_REPOSITORY)) {
            for (Path group : groups.filter(one -> !one.endsWith("gossipkit")).toList()) {
                Files.createSymbolicLink(repository.resolve(group.getFileName()), group);
            }
        }
    }

    @AfterEach
    void restoreTheSources() throws Exception {
        machine.administer("git", "-C", "clone", "checkout", ".");
        machine.administer("git", "-C", "clone", "clean", "--force");
    }

    @AfterAll
    static void removeTheClone() throws IOException {
        if (machine != null) {
            machine.close();
        }
    }

    @Test
    @Order(0)
    void theFourTopModulesShowTheClassicMutantsWithoutTheGrader() throws Exception {
        assertThat(run(GREEN, "mvn test -pl mutants -am"))
                .contains(
                        "the reference passes aTickStaysWithinTheFanout",
                        "unbounded-fanout fails aTickStaysWithinTheFanout")
                .doesNotContain("gossipkit-core", "gossipkit-remote");
    }

    @Test
    @Order(1)
    void theStarterIsRedAtItsFirstTodoAndGreenOnceSolved() throws Exception {
        assertThat(run(RED, inReadme("-Pexercise")))
                .contains("TODO 1: bootstrap", "the checks of swim on your code in " + STARTER, "Next: TODO 1")
                .doesNotContain("to target/test-classes", "gossipkit-instructor");

        OutputFolder starter = new OutputFolder(clone.resolve(STARTER));
        new Subjects(Checkout.KIT)
                .find("solution")
                .base()
                .files()
                .forEach((name, text) -> starter.write(name, text.replace("gossipkit.solution", "gossipkit.exercise")));

        assertThat(run(GREEN, inReadme("-Pexercise")))
                .containsPattern("Tests run: \\d{3}, Failures: 0, Errors: 0, Skipped: 0")
                .doesNotContain("Recompiling");
    }

    @Test
    @Order(2)
    void theSolutionIsGreenEvenIfTheStarterDoesNotCompile() throws Exception {
        Files.writeString(clone.resolve(STARTER).resolve("GossipProtocol.java"), "class GossipProtocol {");

        assertThat(run(GREEN, inReadme("-Psolution")))
                .contains("the checks of swim on the reference", "score 100.0 of 100")
                .containsPattern("Tests run: \\d{3}, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Test
    @Order(3)
    void theMutantIsRedWithItsRuleAndOneDiagram() throws Exception {
        assertThat(run(RED, inReadme("-Dmutant")))
                .contains(
                        "rule P4",
                        "on the mutant no-indirect-probe",
                        "Next: task 5",
                        "ClassicMistakeChecks.aSilentMemberIsProbedThroughOthers")
                .containsPattern("Tests run: \\d{3}, Failures: \\d+, Errors: 0, Skipped: 0")
                .containsOnlyOnce("node1 with scripted peers");
    }

    @Test
    @Order(4)
    void oneCheckCanBeNamedButNotMisspelt() throws Exception {
        String line = inReadme("-Psolution") + " -Dtest=BootstrapChecks#";

        assertThat(run(GREEN, line + "anyHistory")).contains("Tests run: 1, Failures: 0");
        assertThat(run(RED, line + "anyHistery")).contains("No tests");
    }

    @Test
    void aBuildThatWouldNotCheckTheStarterIsRefused() throws Exception {
        assertThat(run(RED, "mvn test -Pexercise -pl exercise")).contains("without -pl");
        assertThat(run(RED, "mvn test -Pexercise,solution")).contains("only one of");
    }

    @Test
    void theExerciseModuleNamesTheCommandThatTestsTheStarter() throws Exception {
        assertThat(run(GREEN, "mvn -pl exercise test")).contains("The simulator and the API", inReadme("-Pexercise"));
    }

    @Test
    void aNamedTestRunsInAnyModuleAndAnUnknownNameFails() throws Exception {
        assertThat(run(GREEN, "mvn test -Dtest=BootstrapChecks")).contains("in gossipkit.tests.swim.BootstrapChecks");
        assertThat(run(RED, "mvn test -Dtest=NoSuchTest")).contains("No tests match -Dtest");
    }

    @Test
    void pitTakesItsOwnPropertiesAndGivesTheScoreAndThePage() throws Exception {
        Path reports = clone.resolve("solution/target/pit-reports");

        String output = run(GREEN, inReadme("-Pmutation") + " -DtargetClasses=gossipkit.solution.swim.Myself");

        assertThat(output).containsPattern("Generated \\d+ mutations Killed \\d+");
        assertThat(reports.resolve("index.html")).exists();
        assertThat(reports.resolve("mutations.xml"))
                .content()
                .contains("Myself.java")
                .doesNotContain("ProbeOrder.java", "<succeedingTests>");
    }

    @Test
    void aBuildWithoutAnEditCompilesNoJavaFile() throws Exception {
        run(GREEN, "mvn package -DskipTests");

        assertThat(run(GREEN, "mvn package -DskipTests")).doesNotContainPattern("Compiling \\d+ source");
    }

    private static String inReadme(String option) throws IOException {
        return Files.readAllLines(clone.resolve("README.md")).stream()
                .filter(line -> line.startsWith("mvn ") && line.contains(option))
                .findFirst()
                .orElseThrow()
                .replaceFirst(" +#.*", "");
    }

    private static String run(int status, String line) throws Exception {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        words.addAll(List.of("--batch-mode", "-Dmaven.repo.local=" + repository));
        ProcessBuilder builder = new ProcessBuilder(words).directory(clone.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return Machine.outputOf(builder, status);
    }
}
