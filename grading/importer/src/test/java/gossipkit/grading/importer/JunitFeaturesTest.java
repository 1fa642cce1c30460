package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The features of JUnit's user guide in a teacher's tests. Plain JUnit is the oracle; each method has its own name. */
@Tag("weekly")
class JunitFeaturesTest {
    private static final Path FEATURES = Path.of("src/test/resources/features");
    private static final String SCALE =
            "package post; public class Scale { public int price(int kilos) { return %s; } }";

    @TempDir
    private static Path folder;

    private static SampleExercise exercise;
    private static String summary;

    @BeforeAll
    static void importTheLab() throws IOException {
        exercise = new SampleExercise(folder).with("in/Scale.java", SCALE.formatted("2 * kilos"));
        for (Map.Entry<String, Path> file : CodeSources.filesIn(FEATURES).entrySet()) {
            exercise.with("in/test/" + file.getKey(), TextFile.read(file.getValue()));
        }
        summary = exercise.importWith(SampleExercise.DEFAULTS);
        exercise.load();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void eachTestThatJunitRunsCountsAndEndsAsThere(int wrongWeight) throws IOException, Ungradable {
        String learner = "ada" + wrongWeight;
        exercise.with(learner + "/Scale.java", SCALE.formatted("kilos == " + wrongWeight + " ? 0 : 2 * kilos"));
        List<Path> sources = new ArrayList<>(CodeSources.filesIn(FEATURES).values());
        sources.add(folder.resolve(learner + "/Scale.java"));
        SortedMap<String, Boolean> expected =
                PlainJunit.run(sources, folder.resolve("classes-" + learner)).orElseThrow();
        expected.remove("norows");

        assertThat(exercise.gradeFolder(learner)
                        .allChecks()
                        .collect(Collectors.toMap(check -> check.id().replaceFirst(".*[.-]", ""), CheckReport::passed)))
                .containsExactlyInAnyOrderEntriesOf(expected)
                .containsValues(true, false);
    }

    @Test
    void eachTestThatJunitDoesNotRunIsListedWithItsReason() {
        assertThat(summary.lines().filter(line -> line.startsWith("Does not count")))
                .satisfiesExactly(
                        line -> assertThat(line).endsWith("norows: JUnit skips it: it has no case to run"),
                        line -> assertThat(line).contains("otheros: JUnit skips it: Disabled on operating system"),
                        line -> assertThat(line).endsWith("unseen: JUnit does not run it"),
                        line -> assertThat(line).contains("variable: JUnit skips it: Environment variable"));
        assertThat(summary).doesNotContain("isolateTests");
    }
}
