package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who gets which file. These labs are compiled, but none of their tests runs. */
@Tag("ci")
class RolesTest {
    private static final String TOLL = "class Toll { static int of(int axles) { return 4 * axles; } }";
    private static final String BEGUN = "class Toll { static int of(int axles) { return } }";

    @TempDir
    private Path folder;

    private SampleExercise toll(String members) throws IOException {
        return new SampleExercise(folder)
                .with("in/src/Toll.java", TOLL)
                .with("in/test/TollTest.java", test("TollTest", members));
    }

    private static String test(String name, String members) {
        return "import org.junit.jupiter.api.*; class %s { @Test void car() { Toll.of(2); } %s }"
                .formatted(name, members);
    }

    /** The build fails if a visible test needs something private. */
    private static ProjectFolder built(Path lab) {
        ProjectFolder project = new ProjectFolder(lab);
        ProjectBuild.lab(project.sources(), JavaRelease.DEFAULT);
        return project;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                    | @Test void secretBus() { Toll.of(907); }
        ''                    | @Tag("hidden") @Test void bus() { Toll.of(axles()); } int axles() { return many; } int many = 907;
        ''                    | @Nested class Big { @Test void van() {} @Test void hiddenBus() { Toll.of(907); } }
        ''                    | @Nested class Hidden { @BeforeEach void pay() { Toll.of(907); } @Test void bus() {} }
        ''                    | @org.junit.jupiter.params.provider.MethodSource("rows") @Test void hidden() {} static int rows() { return 907; }
        --hidden TollTest#of  | @Test void of() { Toll.of(907); }
        """)
    void aHiddenTestIsCutOutWithAllThatOnlyItUses(String options, String members) throws IOException {
        assertThat(built(toll(members).draft(options)).visibleText("test/TollTest.java"))
                .contains("car()")
                .doesNotContain("907");
    }

    @Test
    void theTeacherCanShowATestThatLooksHidden() throws IOException {
        Path lab = toll("@Test void secretRoad() {}").draft("--visible TollTest#secretRoad");

        assertThat(built(lab).visibleText("test/TollTest.java")).contains("secretRoad");
    }

    @Test
    void theNameOfTheLearnersClassHidesNothing() throws IOException {
        Path lab = new SampleExercise(folder)
                .with("in/SecretToll.java", TOLL.replace("Toll", "SecretToll"))
                .with("in/SecretTollTest.java", test("TollTest", "").replace("Toll", "SecretToll"))
                .draft("");

        assertThat(built(lab).roles()).containsEntry("SecretTollTest.java", FileRole.TESTS);
    }

    @ParameterizedTest
    @CsvSource({
        "src/ReferenceToll, ''",
        "test/TollOracle, ''",
        "src/Tariff, --hidden Tariff",
        "src/Tariff, --starter start"
    })
    void aTestThatNeedsAModelIsHidden(String path, String options) throws IOException {
        String model = path.replaceFirst(".*/", "");
        ProjectFolder project = built(toll("@Test void agrees() { assert Toll.of(3) == " + model + ".of(3); }")
                .with("in/" + path + ".java", TOLL.replace("Toll", model))
                .with("start/Toll.java", BEGUN)
                .draft(options));

        assertThat(project.roles()).containsEntry(path + ".java", FileRole.PRIVATE);
        assertThat(project.visibleText("test/TollTest.java")).contains("car").doesNotContain("agrees");
    }

    @Test
    void dataAndHelpersGoWithTheTestsThatNameThem() throws IOException {
        SampleExercise exercise = toll("@Test void reads() { new java.io.File(\"data/cars.txt\"); }")
                .with("in/test/hidden/BusTest.java", test("BusTest", "@Test void bus() { Buses.file(); }"))
                .with("in/test/Buses.java", "class Buses { static String file() { return \"data/buses.txt\"; } }");
        for (String file : List.of("data/cars.txt", "data/buses.txt", "Task.pdf", "task-solution.pdf", "marks.csv")) {
            exercise.with("in/" + file, "text");
        }

        assertThat(built(exercise.draft("")).roles())
                .containsAllEntriesOf(Map.of(
                        "data/cars.txt",
                        FileRole.TESTS,
                        "data/buses.txt",
                        FileRole.PRIVATE,
                        "test/Buses.java",
                        FileRole.PRIVATE,
                        "test/hidden/BusTest.java",
                        FileRole.PRIVATE,
                        "Task.pdf",
                        FileRole.GIVEN,
                        "task-solution.pdf",
                        FileRole.UNUSED,
                        "marks.csv",
                        FileRole.UNUSED));
    }

    @ParameterizedTest
    @CsvSource({
        "in/skeleton, in/src, ''",
        "in/src, in/solution/src, ''",
        "in/a, in/b, --starter in/a",
        "in/src, mine, --solution mine"
    })
    void starterAndReferenceMayLieSideBySide(String starter, String reference, String options) throws IOException {
        Path lab = new SampleExercise(folder)
                .with(starter + "/Toll.java", BEGUN)
                .with(reference + "/Toll.java", TOLL)
                .with("in/tests/TollTest.java", test("TollTest", ""))
                .draft(options);

        assertThat(built(lab).sources().reference()).containsValue(TOLL);
        assertThat(CourseFolder.files(lab.resolve("starter")))
                .map(TextFile::read)
                .containsExactly(BEGUN);
    }

    @Test
    void aHelperThatTheStarterLacksStaysWithTheReference() throws IOException {
        Path lab = toll("").with("in/src/Toll.java", TOLL.replace("Toll", "Toll extends Fee"))
                .with("in/src/Fee.java", "class Fee {}")
                .with("start/Toll.java", BEGUN)
                .draft("--starter start");

        assertThat(built(lab).roles()).containsEntry("src/Fee.java", FileRole.LEARNER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        class Fare { public String toString() { return "x"; } }  | @Test void text() { new Fare().toString(); }             | LEARNER
        record Fare() { public int hashCode() { return 7; } }    | @Nested class One { @Test void hash() { new Fare(); } }  | LEARNER
        class Fare { int cents; int cents() { return cents; } }  | Fare fare; @Test void getter() { fare.cents(); }         | LEARNER
        class Fare { public int hashCode() { return 7; } }       | @Test void both() { Toll.of(new Fare().hashCode()); }    | LEARNER
        record Fare(int cents) {}                                | @Test void getter() { new Fare(1).cents(); }             | GIVEN
        class Fare { public String toString() { return "x"; } }  | @Test void both() { new Fare(); Toll.of(1); }            | GIVEN
        class Fare { public String toString() { return "x"; } }  | int paid = Toll.of(1); @Test void both() { new Fare(); } | GIVEN
        """)
    void learnersWriteAClassThatATestTestsAlone(String fare, String tests, FileRole role) throws IOException {
        Path lab = toll(tests).with("in/src/Fare.java", fare).draft("");

        assertThat(built(lab).roles()).containsEntry("src/Fare.java", role);
    }

    @ParameterizedTest
    @CsvSource({"Toll.of(1), GIVEN", "1, LEARNER"})
    void anInheritedTestTestsWhatItsSubclassProvides(String price, FileRole role) throws IOException {
        Path lab = toll("").with("in/src/Fare.java", "class Fare { public String toString() { return \"x\"; } }")
                .with(
                        "in/test/Contract.java",
                        "abstract class Contract { abstract int price();"
                                + " @org.junit.jupiter.api.Test void sells() { new Fare(); price(); } }")
                .with(
                        "in/test/DayTest.java",
                        "class DayTest extends Contract { int price() { return %s; } }".formatted(price))
                .draft("");

        assertThat(built(lab).roles()).containsEntry("src/Fare.java", role);
    }

    @Test
    void aTestInACommentIsNoTest() throws IOException {
        Path lab = toll("").with(
                        "in/src/Report.java", "/** Lists each @Test. */ class Report { org.junit.runner.Result all; }")
                .draft("");

        assertThat(built(lab).roles()).containsEntry("src/Report.java", FileRole.UNUSED);
    }

    @Test
    void theLabKeepsTheJarsThatAreUsedButNotTheirJunit() throws IOException {
        SampleExercise exercise = toll("org.tukaani.xz.XZ packer; org.junit.Assert old;")
                .with("in/src/Toll.java", TOLL.replace("static", "org.objectweb.asm.Label label; static"));
        Files.copy(CodeSources.of(org.tukaani.xz.XZ.class), folder.resolve("in/xz.jar"));
        Files.copy(CodeSources.of(org.objectweb.asm.Label.class), folder.resolve("asm.jar"));
        Files.copy(CodeSources.of(org.junit.Assert.class), folder.resolve("in/junit.jar"));
        Files.copy(CodeSources.of(picocli.CommandLine.class), folder.resolve("in/tool.jar"));

        Path lab = exercise.draft("--library asm.jar");

        assertThat(lab.resolve("lib").toFile().list()).containsExactlyInAnyOrder("asm.jar", "xz.jar");
        assertThat(lab.resolve("lab.yaml")).content().containsPattern("libraries:\\s+- asm.jar\\s+\\w");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        @lombok.Getter int a; | ''                         | runs no annotation processors
        ''                    | --hidden TollTest#bus      | no test class has TollTest#bus
        ''                    | --hidden TolTest           | there is no class or file TolTest
        ''                    | --class Toll --hidden Toll | is named by two
        ''                    | --library in/src/Toll.java | cannot be read as a jar
        """)
    void aRefusalNamesItsCause(String members, String options, String cause) {
        assertThatThrownBy(() -> toll(members).draft(options))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining(cause);
    }
}
