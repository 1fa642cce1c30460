package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("weekly")
class SurvivorAdviceTest {

    @TempDir
    private Path folder;

    @Test
    void eachRealSurvivorIsPrintedOnceWithATestThatReachesItAndCanBeExcluded() throws Exception {
        write("course.yaml", "");
        write("labs/safe/lab.yaml", """
                id: safe
                title: Safe
                passMark: 50
                exercise:
                  class: Safe
                  imported: {files: {learner: [Safe.java], tests: [SafeTest.java]}}
                  items:
                    safe: {class: SafeTest, category: Core, points: 100}
                """);
        write("labs/safe/project/Safe.java", """
                public class Safe {
                    public boolean alarms() { synchronized (this) { return false; } }
                    public boolean holds(int coins) { return coins < 70; }
                    public int untested() { return 3; }
                    public static void main(String[] words) { java.util.List.of(words).forEach(word -> System.out.println(word)); }
                }
                """);
        write("labs/safe/project/SafeTest.java", """
                import static org.junit.jupiter.api.Assertions.assertFalse;
                import static org.junit.jupiter.api.Assertions.assertTrue;
                class SafeTest {
                    @org.junit.jupiter.api.Test void alarm() { assertFalse(new Safe().alarms()); }
                    @org.junit.jupiter.api.Test void size() { assertTrue(new Safe().holds(1)); assertFalse(new Safe().holds(99)); }
                }
                """);
        write("labs/safe/mutants/equivalent-mutations.txt", """
                Safe.alarms | BooleanFalseReturnValsMutator | public boolean alarms() { synchronized (this) { return false; } }
                Safe.main | * | *
                    A demo.
                """);

        String screen = report(" --with-pit");

        assertThat(screen)
                .containsOnlyOnce("coins <= 70")
                .containsOnlyOnce("Safe.java:4")
                .contains("2 open", "all of Safe.main covers 2")
                .doesNotContain("Safe.java:2", "warning");
        assertThat(folder.resolve("out/report.html"))
                .content()
                .containsOnlyOnce("Start from the check")
                .containsPattern("Start from the check .*SafeTest.size");

        Path page = folder.resolve("out/report.md");
        String survivor = Files.readAllLines(page).stream()
                .filter(line -> line.contains("Safe.untested"))
                .findFirst()
                .orElseThrow()
                .split("PIT: `|`$")[1];
        write("labs/safe/mutants/equivalent-mutations.txt", survivor + "\n    equivalent: nothing calls it\n");
        report("");

        assertThat(Files.readString(page)).doesNotContain("PIT: `" + survivor);
    }

    private String report(String options) throws Exception {
        return new WorkingFolder(folder).kit(0, "report --lab safe --course course --out out" + options);
    }

    private void write(String path, String text) {
        OutputFolder.writeFile(folder.resolve("course/" + path), text);
    }
}
