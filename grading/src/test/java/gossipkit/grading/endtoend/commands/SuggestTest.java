package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.endtoend.install.Machine;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A teacher asks for the missing tests of an imported lab, and adopts them. */
@Tag("weekly")
class SuggestTest {

    private static final String STAMP = """
            package post;
            public class Stamp {
                public static String kind(int grams) { return grams > 500 ? "<b>parcel" : "letter"; }
                public static int express(int price) { return price * 3; }
            }
            """;

    @TempDir
    private static Path folder;

    private static String screen;

    @BeforeAll
    static void suggest() throws Exception {
        Programs.requireSandbox();
        write("course/course.yaml", "");
        write("course/labs/post/project/Stamp.java", STAMP);
        write("course/labs/post/starter/Stamp.java", "package post; public class Stamp {}");
        write("course/labs/post/project/StampTest.java", """
                package post;
                public class StampTest {
                    @org.junit.Test public void light() { org.junit.Assert.assertEquals("letter", Stamp.kind(9)); }
                }
                """);
        write("course/labs/post/lab.yaml", """
                id: post
                title: Stamp
                passMark: 100
                exercise:
                  class: Stamp
                  imported: {files: {learner: [Stamp.java], tests: [StampTest.java]}}
                  items:
                    stamp: {class: post.StampTest, category: Core, points: 100}
                """);
        write("in/ada/Stamp.java", STAMP);
        write("in/bo/Stamp.java", STAMP.replace("<b>", "\\ud800<i>"));
        write("in/cy & co/Stamp.java", STAMP.replace("<b>", "\\ud800<i>"));
        write("in/di/Stamp.java", STAMP.replace("letter", "card"));
        write("in/ed/Stamp.java", "class Stamp {");
        write("report/suggested/OldSuggestedTest.java", "");
        write("report/suggested/notes.txt", "");
        screen = kit(0, "report --lab post --suggest --submissions in");
    }

    @Test
    void theScreenHasBothScoresAndWhatWasLeftOut() {
        assertThat(screen)
                .contains("without them: 2 / 6", "with them: 3 / 6", "0 of 3 with full marks (2 more without");
    }

    @Test
    void thePageShowsTestsAndAnswersAsText() {
        assertThat(folder.resolve("report/report.html"))
                .content()
                .contains(
                        "Stamp.kind(500)",
                        "Stamp.kind(501)",
                        "&lt;i&gt;parcel",
                        "bo, cy &amp; co",
                        "the reference may be wrong",
                        "Stamp.express(int)")
                .doesNotContain("<b>parcel", "<i>parcel");
    }

    @Test
    void whatWasFoundComesFirstOnThePageAndALabWithoutClassicMutantsListsNone() {
        assertThat(folder.resolve("report/report.html"))
                .content()
                .containsSubsequence("id=\"suggested\"", "id=\"scores\"", ">run now<", "id=\"tasks\"")
                .doesNotContain("Classic mutants");
        assertThat(folder.resolve("report/report.md"))
                .content()
                .containsSubsequence("PIT in total", "## Suggested tests");
    }

    @Test
    void identicalSubmissionsShareOneCachedGrade() {
        assertThat(folder.resolve("report/kept")).doesNotExist();
        assertThat(CourseFolder.files(folder.resolve("cache/gossip-kit/suggest")))
                .filteredOn(file -> file.getParent().endsWith("kept"))
                .hasSize(4);
    }

    @Test
    void onlyEarlierSuggestionsAreReplaced() {
        assertThat(folder.resolve("report/suggested").toFile().list())
                .containsOnly(RecordedFolder.RECORD, "post", "notes.txt");
    }

    @Test
    void aDisputedTestChangesMarksOnlyWhenTheTeacherEnablesIt() throws Exception {
        String tests = Files.readString(folder.resolve("report/suggested/post/StampSuggestedTest.java"))
                .replace("public class", "@gossipkit.tests.Checks(\"stamp\") public class");
        write("course/checks/post/StampSuggestedTest.java", tests);

        assertThat(tests).contains("// Disabled: 2 of 3 submissions");
        assertThat(kit(0, "grade in/bo --isolation none")).contains("100.0");

        write("course/checks/post/StampSuggestedTest.java", tests.replaceAll("// (?!Disabled)", ""));

        assertThat(kit(1, "grade in/bo --isolation none")).contains("66.");
        assertThat(kit(0, "report --lab post --suggest --out again"))
                .contains("without them: 4 / 6", "suggested tests: 0");
    }

    @ParameterizedTest
    @CsvSource({
        "--lab post --submissions in --out new, add --suggest",
        "--lab post --suggest --submissions nowhere --out new, no folder or zip",
        "--lab post --suggest --submissions in --out in/new, inside the folder of submissions"
    })
    void wrongOptionsWriteNothing(String options, String message) throws Exception {
        assertThat(kit(2, "report " + options)).contains(message);
        assertThat(folder.resolve(options.replaceFirst(".* ", ""))).doesNotExist();
    }

    @Test
    void aBuiltInLabNeedsNoSuggestions() throws Exception {
        assertThat(kit(0, "report --lab versions --suggest --out built-in")).contains("generated already");
        assertThat(folder.resolve("built-in/suggested")).doesNotExist();
    }

    private static void write(String path, String text) {
        OutputFolder.writeFile(folder.resolve(path), text);
    }

    private static String kit(int exitCode, String line) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(KitProcess.command(List.of(), List.of((line + " --course course").split(" "))));
        builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        return Machine.outputOf(builder.directory(folder.toFile()), exitCode);
    }
}
