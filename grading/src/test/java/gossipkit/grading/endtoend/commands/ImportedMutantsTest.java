package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.endtoend.install.Machine;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The mutants of an imported lab reach its mutation report, whatever its layout. */
@Tag("ci")
class ImportedMutantsTest {
    private static final String FEE =
            "package %s;\npublic class Fee {\npublic static boolean due(int n) { return n > %d; }\n}\n";

    @TempDir
    private Path folder;

    @Test
    @Tag("weekly")
    void filesOfOneNameInSeveralPackagesEachGetMutantsAndSuggestedTests() throws Exception {
        Programs.requireSandbox();
        write("course/course.yaml", "");
        write("in/post/air/Fee.java", FEE.formatted("post.air", 100));
        write("in/post/air/fast/Fee.java", FEE.formatted("post.air.fast", 200));
        write("in/post/sea/Fee.java", FEE.formatted("post.sea", 300));
        write("in/post/FeeTest.java", """
                package post;
                import org.junit.jupiter.api.Assertions;
                import org.junit.jupiter.api.Test;
                class FeeTest {
                    @Test void air() { Assertions.assertFalse(post.air.Fee.due(1)); }
                    @Test void fast() { Assertions.assertFalse(post.air.fast.Fee.due(1)); }
                    @Test void sea() { Assertions.assertFalse(post.sea.Fee.due(1)); }
                }
                """);

        kit(0, "lab import post in");
        assertThat(kit(0, "report --lab post --out report --with-pit --suggest"))
                .contains("no written mutants");

        assertThat(textIn("course/labs/post/mutants")).contains("n > 100", "n > 200", "n > 300");
        assertThat(textIn("report/suggested")).contains("due(100)", "due(200)", "due(300)");
        assertThat(reportedFiles())
                .hasSize(3)
                .allSatisfy(file -> assertThat(file.get("mutants"))
                        .map(mutant -> mutant.get("id").asString().startsWith("pit-")
                                ? "of PIT"
                                : mutant.get("status").asString())
                        .containsOnly("of PIT", "Ignored"));
    }

    @Test
    void theReportOfALabInTheOldLayoutListsItsGeneratedMutants() throws Exception {
        String lab = "course/labs/post/";
        write("course/course.yaml", "");
        write(
                lab + "solution/src/main/java/gossipkit/solution/post/Fee.java",
                FEE.formatted("gossipkit.solution.post", 9));
        write(lab + "tests/src/main/java/gossipkit/tests/post/FeeTest.java", """
                package gossipkit.tests.post;
                import org.junit.jupiter.api.Assertions;
                import org.junit.jupiter.api.Test;
                @gossipkit.tests.Checks("fee") class FeeTest { @Test void free() { Assertions.assertFalse(Fee.due(1)); } }
                """);
        write(lab + "tests/src/main/resources/gossipkit/tests/post/lab.yaml", """
                id: post
                title: Fee
                passMark: 50
                exercise:
                  class: Fee
                  imported: {classes: [Fee]}
                  items: {fee: {category: Core, points: 100}}
                """);
        write(lab + "mutants/src/main/resources/gossipkit/mutants/post/post-due-result-1.diff", """
                id: post-due-result-1
                title: a result is replaced in due()
                origin: pit
                declared: fee
                wrong: a result is replaced
                --- a/Fee.java
                +++ b/Fee.java
                @@ -3,1 +3,1 @@
                -public static boolean due(int n) { return n > 9; }
                +public static boolean due(int n) { return true; }
                """);

        kit(0, "report --lab post --out report");

        assertThat(reportedFiles().findValuesAsString("id")).contains("post-due-result-1");
    }

    private JsonNode reportedFiles() throws IOException {
        return new ObjectMapper()
                .readTree(folder.resolve("report/mutation-report.json").toFile())
                .get("files");
    }

    private String textIn(String path) {
        return String.join(
                "\n",
                CourseFolder.files(folder.resolve(path)).stream()
                        .map(TextFile::read)
                        .toList());
    }

    private void write(String path, String text) {
        OutputFolder.writeFile(folder.resolve(path), text);
    }

    private String kit(int exitCode, String line) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(KitProcess.command(List.of(), List.of((line + " --course course").split(" "))));
        builder.environment().put("XDG_CACHE_HOME", WorkingFolder.CACHE.toString());
        return Machine.outputOf(builder.directory(folder.toFile()), exitCode);
    }
}
