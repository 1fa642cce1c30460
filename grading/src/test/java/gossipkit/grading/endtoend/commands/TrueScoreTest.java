package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.instructor.authoring.KitProcess;
import gossipkit.grading.report.Schemas;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A faulty check or mutant in a course gives no false mutation score. */
@Tag("ci")
class TrueScoreTest {

    @TempDir
    private Path folder;

    @Test
    void aLabWhoseReferenceFailsACheckHasNoScore() throws Exception {
        write("checks/versions/WrongChecks.java", """
                package gossipkit.tests.versions.hidden;

                @gossipkit.tests.Checks("overwrite")
                public class WrongChecks {
                    @net.jqwik.api.Example
                    @gossipkit.tests.Check(rules = "V1")
                    void nobodyPasses() {
                        throw new AssertionError("wrong");
                    }

                    @net.jqwik.api.Example
                    @gossipkit.tests.Check(rules = "V1")
                    void crashes() {
                        java.util.List.of().get(0);
                    }

                    @net.jqwik.api.Property
                    @gossipkit.tests.Check(rules = "V1")
                    void lacksAGenerator(@net.jqwik.api.ForAll Thread thread) {}
                }
                """);

        String screen = report("--with-pit");

        assertThat(List.of(screen, read("report.md"), read("report.html"), read("index.html")))
                .allSatisfy(text -> assertThat(text)
                        .contains(
                                "no mutation score",
                                "overwrite.nobody-passes",
                                "overwrite.crashes",
                                "overwrite.lacks-a-generator")
                        .doesNotContain("100.0 %", "0 / 0", "--with-pit", "Every written mutant"));
        for (String name : List.of("mutants", "mutation-report")) {
            String json = read(name + ".json");
            Schemas.assertValid(name, json);
            assertThat(json)
                    .containsPattern("referenceFails[^\\]]+overwrite.nobody-passes")
                    .doesNotContain("killedBy");
        }
        assertThat(read("history.json")).doesNotContain("nobody-passes");
    }

    @Test
    @Tag("weekly")
    void aMutantThatLoopsIsKilledAndOneThatDoesNotCompileIsAnError() throws Exception {
        writeMutant("loops", "while (value != null) { }");
        writeMutant("typo", "living.putt(event, value);");

        String screen = report("--seed=1");

        assertThat(List.of(screen, read("report.md"), read("report.html"), read("index.html")))
                .allSatisfy(text -> assertThat(text)
                        .contains("100.0 %", "mutant:typo does not compile")
                        .doesNotContain("TIMED_OUT", "NOT_COMPILED", "Every written mutant is killed"));
        assertThat(read("mutants.json")).containsPattern("\"loops\"[^}]*\"KILLED\"");
    }

    private void writeMutant(String id, String line) {
        write("mutants/versions/" + id + ".diff", """
                id: %s
                title: a faulty write
                rule: V1
                origin: kit
                declared: overwrite
                belief: It looks harmless.
                wrong: Nothing is written.
                --- a/VersionedRegister.java
                +++ b/VersionedRegister.java
                @@ -48 +48 @@
                -        living.put(event, value);
                +        %s
                """.formatted(id, line));
    }

    private void write(String file, String text) {
        OutputFolder.writeFile(folder.resolve("course/" + file), text);
    }

    private String read(String file) throws Exception {
        return Files.readString(folder.resolve("out/" + file));
    }

    /** The screen of a report that ends with exit code 1. */
    private String report(String option) throws Exception {
        write("course.yaml", "name: Test");
        List<String> words = List.of("report", "--lab", "versions", "--course", "course", "--out", "out", option);
        ProcessBuilder builder = new ProcessBuilder(KitProcess.command(List.of(), words));
        builder.environment().put("XDG_CACHE_HOME", WorkingFolder.CACHE.toString());
        Process kit =
                builder.directory(folder.toFile()).redirectErrorStream(true).start();
        String screen = new String(kit.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(kit.waitFor()).as(screen).isOne();
        return screen;
    }
}
