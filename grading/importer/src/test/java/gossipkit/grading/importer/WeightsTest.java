package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.grade.Rubric;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.imported.ProjectSources;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.LearnersView;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.Paint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class WeightsTest {

    private static final String CORRECT =
            "enum Coin { A, B, C, D; int value() { return 1; } static int most() { return 9; } }";
    private static final String WRONG_MOST = CORRECT.replace("9", "8");
    private static final String BY_ROW = "weights: {each: 4, most: 1}, byRow: {each: 4}";

    @TempDir
    private Path folder;

    private ProjectSources project(String keys) throws IOException {
        new SampleExercise(folder)
                .with("project/Coin.java", CORRECT)
                .with("project/CoinTest.java", """
                import org.junit.jupiter.api.Test;
                import org.junit.jupiter.api.Timeout;
                import org.junit.jupiter.params.ParameterizedTest;
                import org.junit.jupiter.params.provider.EnumSource;
                class CoinTest {
                    @ParameterizedTest @EnumSource @Timeout(value = 1, unit = java.util.concurrent.TimeUnit.MILLISECONDS) void each(Coin coin) { assert coin.value() == 1; }
                    @Test void most() { assert Coin.most() == 9; }
                }
                class PracticeTest { @Test void odd() { assert Coin.most() % 2 == 1; } }
                """)
                .with("lab.yaml", """
                id: coins
                title: Coins
                passMark: 50
                exercise:
                  class: Coin
                  imported: {files: {learner: [Coin.java], tests: [CoinTest.java]}, hidden: ['CoinTest#most']}
                  items:
                    coin: {class: CoinTest, category: Core, points: 100, %s}
                    practice: {class: PracticeTest, category: Core, points: 0}
                """.formatted(keys));
        return new ProjectFolder(folder).sources();
    }

    @Test
    void aWeightOfZeroIsAllowedBesideAnother() {
        assertThatCode(() -> project("weights: {each: 1, most: 0}").build(JavaRelease.DEFAULT))
                .doesNotThrowAnyException();
    }

    private GradeReport grade(String keys, String code) throws IOException, Ungradable {
        Lab lab = ProjectBuild.lab(project(keys), JavaRelease.DEFAULT);
        try (LoadedSubject subject =
                new Subjects().load(new SubjectSources("ada", lab, new TreeMap<>(Map.of("Coin.java", code))))) {
            return new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly()).grade(subject, 1, Optional.empty());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            weights: {each: 1, most: 9}                  | 10.0
            weights: {each: 0.5, most: .25}              | 66.7
            weights: {each: 1, most: 0}                  | 100.0
            weights: {each: 100000, most: 1}             | 99.9
            weights: {each: 1, most: 4}, essential: each | 40.0
            weights: {each: 1, most: 0}, essential: most | 0.0
            """)
    void aFailedCheckCostsItsShare(String keys, String score) throws IOException, Ungradable {
        GradeReport report = grade(keys, WRONG_MOST);

        assertThat(report.score()).hasToString(score);
        assertThat(report.isPerfect()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A, B, C, D                               | 100.0
            A { int value() { return 2; } }, B, C, D | 80.0
            B, C, D                                  | 80.0
            A { int value() { return 2; } }, B, C, D, E, F | 20.0
            A, B, C { int value() { while (true) {} } }, D | 80.0
            """)
    void rowsCountSinglyAndAnotherNumberOfThemGainsNothing(String constants, String score)
            throws IOException, Ungradable {
        GradeReport report = grade(BY_ROW, CORRECT.replace("A, B, C, D", constants));

        assertThat(report.score()).hasToString(score);
        assertThat(Rubric.scoredAnew(report).score()).hasToString(score);
    }

    @Test
    void learnersReadWhatAHiddenCheckIsWorthAndHowManyRowsCount() throws IOException, Ungradable {
        ItemReport task = new LearnersView(false, true)
                .of(grade(BY_ROW, WRONG_MOST.replace("A, ", "")))
                .items()
                .get(0);
        FailureText text = new FailureText(Paint.PLAIN, "ada", 1);

        assertThat(text.full(task.checks().get(0))).contains("(worth 80.0 points)", "rows that count: 3 of 4");
        assertThat(text.full(task.checks().get(1))).contains("coin.hidden-1  FAILED (worth 20.0 points)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            weights: {each: 1, mots: 1}  | there is no check "mots"
            byRow: {every: 4}            | there is no check "every"
            weights: {each: 1}           | weights lacks most
            weights: {each: 0, most: 0}  | weights are all 0
            weights: {each: -1, most: 1} | each must be a number from 0
            byRow: [each]                | byRow needs the number of rows
            byRow: {each: 0}             | each must be a whole number from 1
            """)
    void aMistakeIsRefusedWithItsLine(String keys, String message) {
        assertThatThrownBy(() -> project(keys).build(JavaRelease.DEFAULT))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("lab.yaml, line 8: " + message);
    }
}
