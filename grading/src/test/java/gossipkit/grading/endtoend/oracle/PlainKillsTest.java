package gossipkit.grading.endtoend.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.difflib.UnifiedDiffUtils;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.importer.PlainJunit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A batch of learners' tests, with plain JUnit on the same mutants as its oracle. */
@Tag("weekly")
class PlainKillsTest {

    /** With a negative gain, the loop passes the kit's limit. An overflow ends it later, so JUnit needs no timeout. */
    private static final String SNAIL = """
            package well;
            public class Snail {
                public final int gain;
                public Snail(int night, int morning, int noon, int evening) {
                    gain = night + morning + noon + evening;
                }
                public int days(int depth) {
                    int days = 0;
                    for (int height = 0; height < depth; height += gain) {
                        days++;
                    }
                    return days;
                }
                public static int weeks(int days) {
                    return days / 7;
                }
            }
            """;

    private static final String WEEKS = "@Test void weeks() { assertEquals(2, Snail.weeks(14)); }";

    @TempDir
    private static Path folder;

    private static String summary;

    @BeforeAll
    static void importAndGrade() throws Exception {
        Programs.requireSandbox();
        write("course/course.yaml", "");
        write("in/Snail.java", SNAIL);
        writeTests("in", WEEKS + "@Test void gain() { assertEquals(10, new Snail(1, 2, 3, 4).gain); }");
        writeTests("cohort/ada", """
                @Test void loops() { assertEquals(5, new Snail(-2, 1, 1, 1).days(5)); }
                @Test void weak() { assertTrue(Snail.weeks(14) > 0); }
                @Test void wrong() { assertEquals(3, Snail.weeks(14)); }
                @Test void forbiddenOnAMutant() {
                    assertEquals(2, Snail.weeks(14), () -> "fields: " + Snail.class.getDeclaredFields().length);
                }
                """);
        writeTests("cohort/ben", WEEKS + "@Test void broken() { Snail.months(); }");
        writeTests("cohort/cem", WEEKS + "@Test private void unseen() { Snail.weeks(7); }");
        writeTests("cohort/dia", WEEKS);

        WorkingFolder teacher = new WorkingFolder(folder);
        teacher.kit(0, "lab import snail in --tests-only --course course");
        summary = teacher.kit(0, "batch cohort --out out --jobs 1 --course course");
    }

    @Test
    void eachMutantIsKilledByTheSameTestsAsInPlainJunit() throws Exception {
        JsonNode report = new ObjectMapper()
                .readTree(folder.resolve("out/reports/ada/tests.json").toFile());
        Map<String, Boolean> onReference = plainJunit("reference", SNAIL);

        assertThat(report.get("mutants")).hasSize(5).allSatisfy(mutant -> {
            String id = mutant.get("id").asString();
            Map<String, Boolean> onMutant = plainJunit(id, sourceOf(id));
            assertThat(mutant.get("killedBy"))
                    .as(id)
                    .isNotEmpty()
                    .map(JsonNode::asString)
                    .containsExactlyElementsOf(onReference.keySet().stream()
                            .filter(test -> onReference.get(test) && !onMutant.get(test))
                            .map("SnailTest."::concat)
                            .toList());
        });
    }

    @Test
    void theTeacherGetsANoticeForEachLearnerWithADroppedTest() {
        assertThat(summary)
                .contains("ben: not all tests were graded", "cem: not all tests were graded")
                .doesNotContain("ada:", "dia:");
    }

    private static String sourceOf(String mutant) throws Exception {
        List<String> diff = Files.readAllLines(folder.resolve("course/labs/snail/mutants/" + mutant + ".diff"));
        return String.join(
                "\n",
                UnifiedDiffUtils.parseUnifiedDiff(diff).applyTo(SNAIL.lines().toList()));
    }

    private static Map<String, Boolean> plainJunit(String name, String source) throws IOException {
        write(name + "/Snail.java", source);
        List<Path> sources = List.of(folder.resolve(name + "/Snail.java"), folder.resolve("cohort/ada/SnailTest.java"));
        return PlainJunit.run(sources, folder.resolve(name)).orElseThrow();
    }

    private static void writeTests(String place, String methods) {
        write(place + "/SnailTest.java", """
                package tests; import well.Snail;
                import org.junit.jupiter.api.Test; import static org.junit.jupiter.api.Assertions.*;
                class SnailTest { %s }
                """.formatted(methods));
    }

    private static void write(String path, String text) {
        OutputFolder.writeFile(folder.resolve(path), text);
    }
}
