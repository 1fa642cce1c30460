package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cli.ErrorLine;
import gossipkit.grading.core.base.ClassArchives;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.search.OwnTests;
import gossipkit.grading.instructor.authoring.KitProcess;
import gossipkit.grading.instructor.publish.ProjectContent;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

class LabImportTest {

    private static final Path SHELF = Path.of("src/test/resources/exercises/shelf");
    private static final String SOURCES = "src/main/java/org/school/shelf/";

    @TempDir
    private Path folder;

    @Test
    void theStarterHasWhatOthersNeedAndNothingElseOfTheReference() throws Exception {
        Path starter = pile("""
        /** How many fit. */ static final int SIZE = 1 + 1; /** secret */ private int secret; int secretToo() { return 1; }
        enum Kind { A(7) { int rank() { return 1; } }; Kind(int secret) {} abstract int rank(); }
        record Pair(int a) { Pair() { this(42); } }
        static class Empty extends Exception { Empty() { super("secret"); } }
        int rank() { enum Local { X } return switch (SIZE) { default: yield Secret.of(); }; }
        """, "Object[] used = {Pile.SIZE, Pile.Kind.A.rank(), new Pile.Pair(), new Pile.Empty()};")
                .with("in/Secret.java", "class Secret { static int of() { return 1; } }")
                .draft("")
                .resolve("starter/Pile.java");

        assertThat(starter.resolveSibling("Secret.java")).doesNotExist();
        assertThat(starter)
                .content()
                .contains("/** How many fit. */", "SIZE = 2;", "enum Kind", "record Pair(int a)", "TODO 1: top")
                .doesNotContainIgnoringCase("secret")
                .doesNotContain("42");
        List<ExerciseSource> sources = List.of(
                ExerciseSource.read("Pile.java", starter),
                ExerciseSource.read("Stack.java", folder.resolve("in/Stack.java")));
        assertThat(new ExerciseCompiler(List.of(), JavaRelease.DEFAULT).analyze(sources))
                .hasSize(2);
    }

    @Test
    void aSecondClassWithLogicIsTheLearnersUnlessItIsGiven() throws IOException {
        SampleExercise exercise = pile("", "Twice.of(new Pile());")
                .with("in/Twice.java", "class Twice { static int of(Pile pile) { return 2 * pile.top(); } }");

        assertThat(exercise.draft("").resolve("starter/Twice.java")).content().doesNotContain("2 *");
        assertThat(new ProjectFolder(exercise.draft("--given Twice")).roles())
                .containsEntry("Twice.java", FileRole.GIVEN);
    }

    @Test
    void theTeachersStarterKeepsItsCommentsAndImports() throws IOException {
        String own = "import java.util.List;\n/** Begin here. */\nclass Pile {}\n// And end here.\n";
        SampleExercise exercise = pile("", "").with("in/start/Pile.java", own);

        assertThat(exercise.draft("--starter in/start").resolve("starter/Pile.java"))
                .hasContent(own);
    }

    @Test
    @Tag("ci")
    void aRefusalNamesTheFilesThatTestsCouldNotRead() throws IOException {
        SampleExercise exercise =
                pile("", "assert new java.io.File(\"case\" + 1).exists();").with("in/case1", "");

        assertThatThrownBy(() -> exercise.importWith(SampleExercise.DEFAULTS)).hasMessageContaining("--hidden: case1");
    }

    @Test
    @Tag("ci")
    void dataOfAnyEndingReachesTheTestsAndTheHandoutAndIsNoHelperOfALearnersTests() throws Exception {
        String reads = """
                assert PileTest.class.getResourceAsStream("/Test.java").read() == 'c';
                assert PileTest.class.getResourceAsStream("/Broken.java").read() == 'c';
                assert PileTest.class.getResourceAsStream("/tiny.class").read() == 'x';
                assert java.nio.file.Files.readString(java.nio.file.Path.of("cases/Open.java")).endsWith("{");
                """;
        String sample = "class Test {\n}\n";
        SampleExercise exercise = pile(
                        "", "try { " + reads + "} catch (java.io.IOException e) { assert false; } Tool.use();")
                .with("in/src/test/resources/Test.java", sample)
                .with("in/src/test/resources/Broken.java", "class Broken { broken")
                .with("in/src/test/resources/tiny.class", "x")
                .with("in/cases/Open.java", "package far.away; class Open {")
                .with("in/resources/Tool.java", "class Tool { static void use() {} }")
                .with("ada/src/test/resources/Test.java", sample.replace("\n", "\r\n"))
                .with(
                        "ada/src/test/java/MyTest.java",
                        "import org.junit.jupiter.api.*; class MyTest { @Test void top() { new Pile().top(); } }");

        assertThat(exercise.importWith(SampleExercise.DEFAULTS)).contains("the reference gets 100");
        assertThat(ProjectContent.ofNewHandout(folder.resolve("course/labs/own"))
                        .files())
                .containsKeys("src/test/resources/Test.java", "src/test/resources/tiny.class", "cases/Open.java")
                .containsKeys("src/test/resources/Broken.java", "src/main/java/Tool.java");
        exercise.load();
        assertThat(OwnTests.find(folder.resolve("ada").toString(), Optional.of(exercise.lab()))
                        .files())
                .containsOnlyKeys("src/test/java/MyTest.java");
    }

    @Test
    void aStoredLabThatListsNoJavaDataCompilesAllItsJavaFiles() throws IOException {
        new SampleExercise(folder)
                .with("lab/project/resources/Tool.java", "class Tool {}")
                .with("lab/lab.yaml", "exercise: {imported: {files: {given: [resources]}}}");

        assertThat(new ProjectFolder(folder.resolve("lab")).isCode("resources/Tool.java"))
                .isTrue();
    }

    @Test
    void anExpressionOnSeveralLinesKeepsItsMutants() throws IOException {
        assertThat(pile("int f(int a) {\nreturn Math.abs(\na * 3\n+ 1); }", "assert new Pile().f(2) == 7;")
                        .importWith(SampleExercise.DEFAULTS))
                .contains("3 of 4 mutants", "surviving: 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        int broken = ;          | ''                     | Pile.java, line 1: does not compile
        ''                      | org.mockito.Mockito m; | with --library
        ''                      | assert false : "no";   | the reference fails pile.works: no (at PileTest.java:1)
        Object t = new Thread(); | ''                    | Pile.java:1: calls new Thread()
        """)
    @Tag("ci")
    void aRefusalPrintsItsPlaceAndWritesNothing(String inClass, String inTest, String reason) throws IOException {
        SampleExercise exercise = pile(inClass, inTest);
        StringWriter printed = new StringWriter();

        assertThatThrownBy(() -> exercise.importWith(SampleExercise.DEFAULTS))
                .satisfies(refusal -> ErrorLine.print(refusal, new PrintWriter(printed)));

        assertThat(printed.toString()).contains(reason, "Nothing was written");
        assertThat(folder.resolve("course")).doesNotExist();
    }

    @Tag("ci")
    @Test
    void testMyCodesLibraryWorksInEachRun() throws IOException {
        String library = "fi.helsinki.cs.tmc.edutestutils";
        SampleExercise exercise = pile(
                        "", "Math.random(); assert " + library + ".MockStdio.loader() == Pile.class.getClassLoader();")
                .with("MockStdio.java", "package " + library + ";" + """
                public class MockStdio {
                    static boolean initialized;
                    public static Object loader() {
                        if (initialized) throw new AssertionError("the streams are not replaced again");
                        initialized = true;
                        return ClassLoader.getSystemClassLoader();
                    }
                }
                """);
        Path classes = folder.resolve("classes");
        ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "--release",
                        "17",
                        "-d",
                        classes.toString(),
                        folder.resolve("MockStdio.java").toString());
        Files.write(folder.resolve("in/tmc.jar"), JarBytes.of(CodeSources.contents(classes, path -> true)));

        assertThat(exercise.importWith(SampleExercise.DEFAULTS)).containsPattern("pile.works +100.0");
    }

    @Test
    @Tag("weekly")
    void anImportedLabGivesTheSameReportAtHomeAndInTheSandbox() throws IOException, InterruptedException {
        assertThat(importFrom(SHELF))
                .contains("filling.is-not-ready: it is disabled", "filling.a-new-book-is-there: it passes without")
                .contains("each test runs alone (isolateTests)")
                .containsPattern("[1-9]\\d of \\d+ mutants");
        Files.writeString(folder.resolve("course/course.yaml"), "");
        Path submission = Files.createDirectory(folder.resolve("ada"));
        Files.copy(SHELF.resolve(SOURCES + "Shelf.java"), submission.resolve("Shelf.java"));
        Files.writeString(
                submission.resolve("WoodenShelf.java"),
                Files.readString(SHELF.resolve(SOURCES + "WoodenShelf.java"))
                        .replace("found.ifPresent(Book::lend);", "")
                        .replace("new Full(capacity)", "new IllegalStateException(\"full\")"));

        JsonNode atHome = grade(submission, "none");
        assertThat(atHome.get("score").asDouble()).isEqualTo(77.5);
        assertThat(atHome.toString()).contains("LendingTest.java:", "WoodenShelf.java:");
        assertThat(grade(submission, "process")).isEqualTo(atHome);
    }

    private JsonNode grade(Path submission, String isolation) throws IOException, InterruptedException {
        Path out = folder.resolve(isolation);
        List<String> line = List.of(
                "grade",
                submission.toString(),
                "--isolation",
                isolation,
                "--out",
                out.toString(),
                "--course",
                folder.resolve("course").toString());
        // As after the launcher has written its archives, which know no course.
        Path archives = Files.createDirectories(folder.resolve("archives"));
        Files.writeString(archives.resolve("host.jar"), "without the lab");
        Files.writeString(archives.resolve("host.jsa"), "without the lab");
        Process kit = new ProcessBuilder(
                        KitProcess.command(List.of("-D" + ClassArchives.FOLDER + "=" + archives), line))
                .redirectErrorStream(true)
                .start();
        String said = new String(kit.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(kit.waitFor()).as(said).isZero();
        return ((ObjectNode)
                        new ObjectMapper().readTree(out.resolve("report.json").toFile()))
                .without(List.of("isolation", "box"));
    }

    private String importFrom(Path exercise) {
        return new LabImport(new CourseFolder(folder.resolve("course")), "own", alone -> 0, what -> {})
                .from(exercise, SampleExercise.DEFAULTS);
    }

    private SampleExercise pile(String inClass, String inTest) throws IOException {
        return new SampleExercise(folder)
                .with("in/Stack.java", "interface Stack { int top(); }")
                .with(
                        "in/Pile.java",
                        "class Pile implements Stack { public int top() { return 1; } %s }".formatted(inClass))
                .with(
                        "in/PileTest.java",
                        "class PileTest { @org.junit.jupiter.api.Test void works() { new Pile().top(); %s } }"
                                .formatted(inTest));
    }
}
