package gossipkit.grading.endtoend.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.difflib.UnifiedDiffUtils;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.importer.PlainJunit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The features of JUnit's user guide in a learner's tests, with plain JUnit on the same mutants as the oracle. */
@Tag("weekly")
class JunitFeatureKillsTest {
    private static final Path TESTS = Checkout.path("grading/importer/src/test/resources/features/common");
    private static final String SCALE = """
            package post;
            public class Scale {
                public int price(int kilos) {
                    switch (kilos) {
                        case 1: return 2;
                        case 2: return 4;
                        default: return 2 * kilos;
                    }
                }
            }
            """;

    @TempDir
    private static Path folder;

    private static String imported;
    private static JsonNode report;

    @BeforeAll
    static void importAndGrade() throws Exception {
        Programs.requireSandbox();
        OutputFolder.writeFile(folder.resolve("course/course.yaml"), "");
        OutputFolder.writeFile(folder.resolve("in/Scale.java"), SCALE);
        OutputFolder.writeFile(folder.resolve("in/PriceTest.java"), """
                package post; import org.junit.*;
                public class PriceTest {
                    @Test public void light() { Assert.assertEquals(6, new Scale().price(1) + new Scale().price(2)); }
                    @Test @Ignore("later :)") public void heavy() { Assert.assertEquals(6, new Scale().price(3)); }
                }
                """);
        CodeSources.write(CodeSources.contents(TESTS, path -> true), folder.resolve("cohort/ada"));

        WorkingFolder teacher = new WorkingFolder(folder);
        imported = teacher.kit(0, "lab import scale in --tests-only --include-disabled --course course");
        teacher.kit(0, "batch cohort --out out --jobs 1 --course course");
        report = new ObjectMapper()
                .readTree(folder.resolve("out/reports/ada/tests.json").toFile());
    }

    @Test
    void eachMutantIsKilledByTheSameTestsAsInPlainJunit() {
        assertThat(report.get("mutants")).hasSizeGreaterThan(2).allSatisfy(mutant -> {
            Map<String, Boolean> passed = plainJunit(mutant.get("id").asString());
            assertThat(mutant.get("killedBy"))
                    .as(mutant.get("id").asString())
                    .isNotEmpty()
                    .map(test -> test.asString().replaceFirst(".*\\.", ""))
                    .containsExactlyInAnyOrderElementsOf(passed.keySet().stream()
                            .filter(test -> !passed.get(test))
                            .toList());
        });
    }

    @Test
    void theTeachersDisabledTestsKillTooIfTheyAreIncluded() {
        assertThat(imported).contains("Your own tests get 100 as a submission");
    }

    private static Map<String, Boolean> plainJunit(String mutant) throws Exception {
        List<String> diff = Files.readAllLines(folder.resolve("course/labs/scale/mutants/" + mutant + ".diff"));
        Path source = Files.write(
                Files.createDirectory(folder.resolve(mutant)).resolve("Scale.java"),
                UnifiedDiffUtils.parseUnifiedDiff(diff).applyTo(SCALE.lines().toList()));
        List<Path> sources = new ArrayList<>(CodeSources.filesIn(TESTS).values());
        sources.add(source);
        return PlainJunit.run(sources, folder.resolve(mutant)).orElseThrow();
    }
}
