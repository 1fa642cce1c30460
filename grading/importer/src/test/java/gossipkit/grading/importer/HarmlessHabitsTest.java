package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Unused imports and the default locale cost nothing, and a missing class costs only its own tests. */
@Tag("ci")
class HarmlessHabitsTest {
    private static final String CURRENCY = "return java.text.NumberFormat.getCurrencyInstance().format(n);";

    private static SampleExercise exercise;

    private static String code(String name, String body) {
        return "import java.util.*; public class " + name + " { static String of(double n) { " + body + " } }";
    }

    private static String test(String name, String expected) {
        return """
                import org.junit.jupiter.api.Assertions;
                import org.junit.jupiter.api.Test;
                class %sTest { @Test void formats() { Assertions.assertEquals("%s", %1$s.of(2.5)); } }
                """.formatted(name, expected);
    }

    @BeforeAll
    static void importTwoIndependentClasses(@TempDir Path folder) throws IOException {
        exercise = new SampleExercise(folder)
                .with("in/Fare.java", "import org.hamcrest.MatcherAssert; " + code("Fare", CURRENCY))
                .with("in/Toll.java", code("Toll", CURRENCY))
                .with("in/FareTest.java", test("Fare", "$2.50"))
                .with("in/TollTest.java", test("Toll", "$2.50"));
        exercise.importWith(SampleExercise.DEFAULTS);
        exercise.load();
    }

    @Test
    void anUnusedImportGetsOnlyARemark() throws IOException, Ungradable {
        GradeReport report = exercise.with("ada/Fare.java", "import static absent.A.n; " + code("Fare", CURRENCY))
                .with("ada/Toll.java", "import org.junit.*; " + code("Toll", CURRENCY))
                .gradeFolder("ada");

        assertThat(report.isPerfect()).isTrue();
        assertThat(report.files().orElseThrow().remarks()).hasSize(2).allMatch(one -> one.contains("was ignored"));
    }

    @Test
    void eachTestClassStartsWithTheLocaleOfTheLab() throws IOException, Ungradable {
        String body = "try { " + CURRENCY
                + " } finally { Locale.setDefault(%s); assert \"%%.1f\".formatted(n).equals(\"2,5\"); }";
        exercise.with("bob/Fare.java", code("Fare", body.formatted("Locale.GERMANY")))
                .with("bob/Toll.java", code("Toll", body.formatted("Locale.Category.FORMAT, Locale.FRANCE")));

        assertThat(SampleExercise.failures(exercise.gradeFolder("bob"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"Fare, Toll, Tol, Tol", "Toll, Fare, Fares, Fares", "Toll, Fare, Fare, Other"})
    void aMissingClassCostsOnlyItsTests(String present, String missing, String file, String declared)
            throws IOException, Ungradable {
        GradeReport report = exercise.with(declared + "/" + present + ".java", code(present, CURRENCY))
                .with(declared + "/" + file + ".java", code(declared, CURRENCY))
                .gradeFolder(declared);

        assertThat(SampleExercise.failures(report)).hasLineCount(1).contains("has no class " + missing);
        assertThat(report.files().orElseThrow().remarks())
                .singleElement()
                .asString()
                .contains("class " + missing + ".", file + ".java");
    }

    @Test
    void aSubmissionWithNoneOfTheClassesIsNotFound() throws IOException {
        exercise.with("eve/Main.java", code("Main", CURRENCY));

        assertThatThrownBy(() -> exercise.gradeFolder("eve"))
                .isInstanceOfSatisfying(
                        Ungradable.class, why -> assertThat(why.verdict()).isEqualTo(Verdict.NOT_FOUND));
    }

    @Test
    void anExerciseThatNeedsNoCountryGetsNoneAndAnUpdateAddsNone(@TempDir Path folder) throws IOException {
        SampleExercise plain = new SampleExercise(folder)
                .with("in/Fare.java", code("Fare", CURRENCY))
                .with("in/FareTest.java", test("Fare", "¤2.50"));
        plain.importWith(SampleExercise.DEFAULTS);
        Path card = folder.resolve("course/labs/own/lab.yaml");
        assertThat(card).content().contains("locale: en\n");

        Files.writeString(card, Files.readString(card).replace("locale: en\n", "\n"));

        assertThat(plain.draft("").resolve("lab.yaml")).content().doesNotContain("locale");
    }
}
