package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.result.GradeReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class PointSharesTest {
    private static final String ECHO = "class Echo { static int of(int n) { return n; } }";
    private static final String TEST_CLASS =
            "class Row%1$dTest { %2$s @org.junit.jupiter.api.Test void same() { assert Echo.of(%1$d) == %1$d; } }\n";

    @TempDir
    private Path folder;

    private SampleExercise withTestClasses(int count, String annotationOfFirst) throws IOException {
        String tests = IntStream.rangeClosed(1, count)
                .mapToObj(row -> TEST_CLASS.formatted(row, row == 1 ? annotationOfFirst : ""))
                .collect(Collectors.joining());
        return new SampleExercise(folder).with("in/Echo.java", ECHO).with("in/Row1Test.java", tests);
    }

    private GradeReport gradeWithWrongRow(SampleExercise exercise, int row) throws Exception {
        exercise.importWith(SampleExercise.DEFAULTS);
        exercise.load();
        exercise.with("ada/Echo.java", ECHO.replace("return n", "return n == " + row + " ? 0 : n"));
        return exercise.gradeFolder("ada");
    }

    @Test
    @Tag("weekly")
    void moreThanAHundredTestClassesShareAHundredPoints() throws Exception {
        GradeReport report = gradeWithWrongRow(withTestClasses(120, ""), 99);

        assertThat(report.maxScore()).isEqualTo("100");
        assertThat(report.score()).hasToString("99.2");
    }

    @Test
    void aSmallStatedShareIsNotRoundedUpToAPoint() throws Exception {
        GradeReport report = gradeWithWrongRow(withTestClasses(3, "@org.junit.jupiter.api.Tag(\"points=498\")"), 3);

        assertThat(report.score()).hasToString("99.8");
        assertThat(folder.resolve("course/labs/own/lab.yaml")).content().contains("points: 99.6", "points: 0.2");
    }

    @Test
    void moreThanAThousandTestClassesAreRefused() {
        ImportedTask task = new ImportedTask("row", List.of("RowTest"), Set.of());

        assertThatThrownBy(() -> PointShares.requirePointsForEach(Collections.nCopies(1_001, task)))
                .hasMessageContaining("has 1001 test classes, and a lab can have at most 1000");
    }
}
