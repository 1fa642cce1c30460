package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an import keeps from learners. Each private part has the number 907. No test of these labs runs. */
class KeptBackTest {

    private static final String TOLL = "class Toll { static int of(int axles) { return 907 * axles; } }";
    private static final String BEGUN = "class Toll { static int of(int axles) { return 0; } }";

    @TempDir
    private Path folder;

    private static String test(String members) {
        return "import org.junit.jupiter.api.*; class TollTest { @Test void car() { Toll.of(2); } %s }"
                .formatted(members.replace('~', '\n'));
    }

    private SampleExercise toll(String members) throws IOException {
        return new SampleExercise(folder).with("in/src/Toll.java", TOLL).with("in/test/TollTest.java", test(members));
    }

    private SampleExercise withStarter(String inSolution, String inStarter) throws IOException {
        return toll(inSolution).with("start/src/Toll.java", BEGUN).with("start/test/TollTest.java", test(inStarter));
    }

    /** The starter, and the sources and data in the learners' grader, which must compile. */
    private static String publicText(Path lab) {
        Project project = ProjectBuild.lab(new ProjectFolder(lab).sources(), JavaRelease.DEFAULT)
                .project();
        return Stream.of(
                        project.tests(false).values().stream(),
                        project.given().values().stream(),
                        project.dataFiles(false).values().stream().map(TextFile::decode),
                        CourseFolder.files(lab.resolve("starter")).stream().map(TextFile::read))
                .flatMap(texts -> texts)
                .collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                   | } class HiddenTest { @Test void bus() { Rates.of(); } } class Rates { static int of() { return 907; }
        --hidden BusTest#bus | } class BusTest { @Test void bus() { Toll.of(907); }
        --hidden BusTest     | } class BusTest { @Test void bus() { Toll.of(907); }
        --visible TollTest   | } class HiddenTest { @Test void bus() { Toll.of(907); }
        ''                   | @Test void bus() { TollOracle.of(); } } class TollOracle { static int of() { return 907; }
        ''                   | int near = 1, far = 907; @Test void van() { Toll.of(near); } @Test void secret() { Toll.of(far); }
        ''                   | int a = 907, b = 907, c = 1, d = 907, e; @Test void secret() { Toll.of(a + b + d); }
        ''                   | ~// BEGIN STRIP~@Test void bus() { Toll.of(907); }~// and 907~// END STRIP~
        ''                   | @Test void bus() {~// BEGIN HIDDEN TESTS~Toll.of(907);~// END HIDDEN TESTS~}
        """)
    void aHiddenPartOfAVisibleFileIsCut(String options, String members) throws IOException {
        assertThat(publicText(toll(members).draft(options))).contains("car()").doesNotContain("907");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        @Test void bus() { Toll.of(907); }                  | @Test void bus() { /* yours */ }
        int axles = 907; @Test void bus() { Toll.of(axles); } | int axles = 0; /* yours */ @Test void bus() { Toll.of(axles); }
        /* 907 */ @Test void bus() {}                       | /* yours */ @Test void bus() {}
        /* 907 */ @Test void bus() {}                       | @Test void bus() {} @Test void yours() {}
        @BeforeEach void pay() { Toll.of(907); }            | /* yours */
        """)
    void learnersGetTheStartersCopyOfATest(String inSolution, String inStarter) throws IOException {
        assertThat(publicText(withStarter(inSolution, inStarter).draft("--starter start")))
                .contains(test(inStarter))
                .doesNotContain("907");
    }

    @Test
    void aVisibleTestHasTheLinesOfTheLearnersCopy() throws IOException {
        Path lab = withStarter("~@Test void bus() {~~}~@Test void van() {}", "~@Test void van() {}")
                .draft("--starter start");

        assertThat(new ProjectFolder(lab)
                        .visibleText("test/TollTest.java")
                        .lines()
                        .toList()
                        .get(1))
                .contains("van()");
    }

    @Test
    void aTestIsHiddenIfItsDataDiffersFromTheStarters() throws IOException {
        String reads = "@Test void reads() { new java.io.File(\"data/cars.txt\"); }";
        Path lab = withStarter(reads, reads)
                .with("in/data/cars.txt", "907")
                .with("start/data/cars.txt", "few")
                .draft("--starter start");

        assertThat(publicText(lab)).contains("few", reads).doesNotContain("907");
        assertThat(new ProjectFolder(lab).visibleText("test/TollTest.java")).doesNotContain("reads");
    }

    @Test
    void aNamedStarterIsStoredWholeAndItsSharedClassesAreGiven() throws IOException {
        SampleExercise exercise =
                withStarter("", "").with("in/README.md", "907").with("in/task.md", "907");
        List<String> own = List.of(
                "README.md", ".gitignore", "src/module-info.java", "src/logo.svg", "out/run.sh", "test/MyTest.java");
        for (String path : own) {
            exercise.with("start/" + path, "");
        }
        for (String side : List.of("in", "start")) {
            exercise.with(side + "/src/Axles.java", "class Axles { int count; }")
                    .with(side + "/src/Window.java", "class Window extends javafx.stage.Stage {}");
        }
        Path lab = exercise.with("start/.git/HEAD", "907")
                .with("start/bin/Toll.class", "907")
                .draft("--starter start");

        assertThat(CodeSources.filesIn(lab.resolve("starter")).keySet())
                .containsAll(own)
                .contains("src/Window.java")
                .doesNotContain(".git/HEAD");
        assertThat(new ProjectFolder(lab).roles()).containsEntry("src/Axles.java", FileRole.GIVEN);
        assertThat(publicText(lab)).doesNotContain("907");
    }

    @Test
    void aDataClassThatTheStarterLacksIsAPartOfTheAnswer() throws IOException {
        Path lab = withStarter("@Test void bus() { Toll.of(new Bus()); }", "")
                .with("in/src/Bus.java", "class Bus { int axles = 907; }")
                .with("in/src/Toll.java", TOLL.replace("static", "static void of(Bus bus) {} static"))
                .draft("--starter start");

        assertThat(publicText(lab)).doesNotContain("907");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "// BEGIN SOLUTION part b~return 907;~// END SOLUTION",
                "// BEGN SOLUTION~return 907;~// END SOLUTION",
                "return 907; // SOLUTION"
            })
    void anUnusualMarkerBesideAUsualOnePublishesNothing(String body) throws IOException {
        String toll =
                "class Toll { static int of(int a) {~// BEGIN SOLUTION~return a * a;~// END SOLUTION~} static int more() {~"
                        + body + "~} }";

        assertThat(publicText(toll("").with("in/src/Toll.java", toll.replace('~', '\n'))
                        .draft("")))
                .doesNotContain("907");
    }

    @Test
    void markedCodeThatALabHandsOutKeepsItsMarkersForTheSearch() throws IOException {
        Path lab = toll("").draft("");
        Files.writeString(
                lab.resolve("project/test/TollTest.java"), test("~// BEGIN STRIP~int axles = 907;~// END STRIP~"));

        assertThat(publicText(lab)).contains("BEGIN STRIP");
    }

    @Test
    void aSolutionInsideTheNamedStarterStaysPrivate() throws IOException {
        Path lab = toll("").with("in/src/Toll.java", BEGUN)
                .with("in/solution/Toll.java", TOLL)
                .with("in/solution/why.md", "907")
                .with("in/answer-key.md", "907")
                .draft("--starter in");

        assertThat(publicText(lab)).contains(BEGUN).doesNotContain("907");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "@Test void agrees() { RefToll.of(1); }"})
    void aModelInAGuessedStarterStaysPrivate(String members) throws IOException {
        Path lab = toll(members)
                .with("in/src/Toll.java", BEGUN)
                .with("in/solution/Toll.java", TOLL)
                .with("in/src/RefToll.java", TOLL.replace("Toll", "RefToll"))
                .draft("");

        assertThat(publicText(lab)).contains(BEGUN).doesNotContain("907");
    }

    @Test
    void aModelThatIsNamedAfterTheStubStaysPrivateWhateverItsMethodsAreCalled() throws IOException {
        Path lab = toll("@Test void agrees() { ReferenceToll.due(1); }")
                .with("in/src/Toll.java", BEGUN)
                .with("in/solution/Toll.java", TOLL)
                .with(
                        "in/src/ReferenceToll.java",
                        "class ReferenceToll { static int due(int axles) { return 907 * axles; } }")
                .draft("");

        assertThat(publicText(lab)).contains(BEGUN).doesNotContain("907");
    }

    @Test
    void aClassThatOnlyAHiddenTestUsesStaysPrivate() throws IOException {
        Path lab = toll("@Test void secret() { Toll.of(Cases.BUS); }")
                .with("in/src/Cases.java", "class Cases { static int BUS = 907; }")
                .draft("");

        assertThat(publicText(lab)).doesNotContain("907");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "// STUDENT return -1;\n"})
    void aMarkedReferenceKeepsWhatIsNotMarked(String stub) throws IOException {
        Path lab = toll("").with(
                        "in/src/Toll.java",
                        "class Toll { static int of(int axles) {\nint least = 5;\n" + stub
                                + "// BEGIN STRIP\nreturn 907;\n// END STRIP\n} }")
                .with("in/README.md", "Pay.\n<!-- BEGIN SOLUTION -->\n907\n<!-- END SOLUTION -->\n")
                .draft("");

        assertThat(publicText(lab)).contains("least = 5", "Pay.").doesNotContain("907");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hw3-key.md",
                "lab3Marks.txt",
                "hw3-worked.md",
                "grading/README.md",
                "test/todo.txt",
                "test/resources/plan.txt"
            })
    void aDoubtfulFileNeedsAnOption(String path) throws IOException {
        SampleExercise exercise =
                toll("String word = \"test\";").with("in/hw3.md", "Pay.").with("in/" + path, "907");

        assertThat(publicText(exercise.draft(""))).contains("Pay.").doesNotContain("907");
        assertThat(publicText(exercise.draft("--given " + path))).contains("907");
    }

    @Test
    void expectedFilesMayBeInAFolderNamedOut() throws IOException {
        Path lab = toll("@Test void reads() { new java.io.File(\"out/\" + 1); }")
                .with("in/out/1", "four")
                .with("in/out/production/key.txt", "907")
                .draft("");

        assertThat(publicText(lab)).contains("four").doesNotContain("907");
    }

    @Test
    @Tag("ci")
    void anUpdateWithoutOptionsKeepsTheNamedStarter() throws IOException {
        SampleExercise exercise = withStarter("@Test void bus() { assert Toll.of(1) == 907; }", "/* yours */")
                .with("in/README.md", "907")
                .with("in/NOTES.md", "Why?")
                .with("start/NOTES.md", "Why?")
                .with("start/.github/classroom/autograding.json", "{}");
        assertThat(exercise.importWith(exercise.options("--starter start")))
                .containsSubsequence(
                        "Not read",
                        "autograding.json",
                        "Learners get",
                        "Toll.java",
                        "Kept back",
                        "copies",
                        "TollTest.java",
                        "README.md",
                        "Guessed");

        assertThat(publicText(exercise.with("in/NOTES.md", "907").draft("")))
                .contains("yours", "Why?")
                .doesNotContain("907");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --hidden TollTest#bus --hidden VanTest --exclude answers.txt | true
        --hidden TollTest#bus --exclude VanTest --hidden answers.txt | true
        --hidden TollTest#bus --hidden VanTest                       | false
        """)
    void whatAnOptionKeptBackStaysBackIfTheStarterIsNamedAgain(String options, boolean isRecorded) throws IOException {
        String bus = "@Test void bus() { Toll.of(907); }";
        String van = "class VanTest { @org.junit.jupiter.api.Test void van() { Toll.of(907); } }";
        SampleExercise exercise = withStarter(bus, bus)
                .with("in/test/VanTest.java", van)
                .with("start/test/VanTest.java", van)
                .with("start/README.md", "A bus pays more than a car. VanTest comes later.")
                .with("start/answers.txt", isRecorded ? "907" : "");
        Path first = exercise.draft("--starter start " + options);
        Path lab = Files.move(
                first, Files.createDirectories(folder.resolve("course/labs")).resolve("own"));
        if (!isRecorded) {
            Path card = lab.resolve("lab.yaml");
            Files.writeString(card, Files.readString(card).replaceFirst(" *keptBack:.*\\n( *- .*\\n)*", ""));
        }

        assertThat(publicText(exercise.draft("--starter start")))
                .contains("car()")
                .doesNotContain("907");
        assertThat(publicText(exercise.draft("--starter start --visible TollTest#bus")))
                .contains("bus()");
    }

    @Test
    void theStartersScoreCountsTheRowsThatItPasses() throws IOException {
        SampleExercise exercise = new SampleExercise(folder)
                .with("in/src/Toll.java", TOLL)
                .with("start/src/Toll.java", BEGUN)
                .with("in/test/TollTest.java", """
                        class TollTest {
                            @org.junit.jupiter.params.ParameterizedTest
                            @org.junit.jupiter.params.provider.ValueSource(ints = {0, 1})
                            void each(int axles) { assert Toll.of(axles) == 907 * axles; }
                        }
                        """);
        assertThat(exercise.importWith(exercise.options("--starter start"))).contains("the starter 0.0");
        Path card = folder.resolve("course/labs/own/lab.yaml");
        Files.writeString(card, Files.readString(card).replaceFirst("( *)weights:", "$1byRow: {each: 2}\n$0"));

        assertThat(exercise.updateWith(SampleExercise.DEFAULTS))
                .contains("the starter 50.0", "Warning: the untouched starter gets 50.0 points");
    }
}
