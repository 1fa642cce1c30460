package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests as learners hand them in: with labels, with rows in files, and beside the tests of other labs. */
@Tag("weekly")
class EverydayTestsTest {

    private static final String HEAD =
            "package oven; import org.junit.jupiter.api.*; import org.junit.jupiter.params.*;"
                    + " import org.junit.jupiter.params.provider.*; import java.lang.annotation.*;\n";
    private static final String ROW = "(int loaves, int minutes) { assert Oven.minutes(loaves) == minutes; }\n";

    @TempDir
    private static Path folder;

    private static String summary;

    @BeforeAll
    static void importAndGrade() throws Exception {
        Programs.requireSandbox();
        write("course/course.yaml", "");
        write(
                "in/Oven.java",
                "package oven; class Oven {\nstatic int minutes(int loaves) {\nreturn loaves * 7;\n}\n"
                        + "static int trays(int loaves) {\nreturn loaves / 4;\n}\n}");
        write("in/Batch.java", "package oven; class Batch { static int usual() throws Exception { return 8; } }");
        write("in/src/test/resources/secret.csv", "3,21");
        write(
                "in/OvenTest.java",
                HEAD + "class OvenTest { @ParameterizedTest @CsvFileSource(resources = \"/secret.csv\") void a" + ROW
                        + "@Test void b() throws Exception { assert Oven.trays(Batch.usual()) == 2; } }");
        writeRows();
        writeLabels();
        writeMixed("all/mixed", 3);
        write(
                "all/bare/MyTest.java",
                HEAD + "class MyTest { @Test void a() throws Exception {"
                        + " int one = 1 / Oven.minutes(Batch.usual()); } }");
        WorkingFolder teacher = new WorkingFolder(folder);
        assertThat(teacher.kit(0, "lab import oven in --tests-only --class Oven --given Batch --course course"))
                .contains("Your own tests get 100");
        summary = teacher.kit(0, "batch all --out out --jobs 1 --course course");
    }

    private static void writeRows() throws IOException {
        write("rows/src/test/resources/a.csv", "\uFEFFloaves,minutes\r\n2,14\r\n");
        write("rows/src/test/resources/oven/a.csv", "3;21\n" + "# a long comment\n".repeat(5_000) + "4;28");
        write("rows/data/b.tsv", "5\t35");
        write(
                "rows/src/test/java/oven/Rows.java",
                HEAD
                        + String.join(
                                ROW,
                                """
                @Retention(RetentionPolicy.RUNTIME) @CsvFileSource(resources = "/a.csv", numLinesToSkip = 1) @interface Table {}
                class Rows {
                static final String DATA = "./data/";
                @ParameterizedTest @CsvFileSource(resources = "/a.csv", numLinesToSkip = 1) void absolute""",
                                "@ParameterizedTest @CsvFileSource(resources = \"a.csv\", delimiter = ';') void relative",
                                "@ParameterizedTest @CsvFileSource(files = DATA + \"b.tsv\", delimiter = '\\t') void file",
                                "@ParameterizedTest @Table void composed",
                                "@ParameterizedTest @CsvFileSource(files = \"C:\\\\ada\\\\data\\\\b.tsv\", delimiter = '\\t')"
                                        + " @CsvFileSource(resources = \"a.csv\", files = \"src/test/resources/oven/a.csv\", delimiter = ';') void several",
                                "@ParameterizedTest @CsvFileSource(resources = \"/secret.csv\") void hidden",
                                "@ParameterizedTest @CsvFileSource(files = \""
                                        + folder.resolve("in/src/test/resources/secret.csv") + "\") void real",
                                "@ParameterizedTest @CsvFileSource(resources = \"/oven/Oven.class\") void code",
                                "}"));
        Files.createDirectories(folder.resolve("all"));
        assertThat(ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "cMf", folder + "/all/rows.zip", "-C", folder + "/rows", "."))
                .isZero();
    }

    private static void writeLabels() throws IOException {
        write("all/labels/Labels.java", HEAD + """
                import org.jetbrains.annotations.NotNull; import org.jetbrains.annotations.Contract;
                @Retention(RetentionPolicy.RUNTIME) @jdk.jfr.Label("mine") @interface Story { String value(); }
                @jdk.jfr.Description("oven") @org.jetbrains.annotations.TestOnly class Labels {
                    @jdk.jfr.Label("two") @NotNull Integer loaves = 2;
                    @Test @jdk.jfr.Description("a") @Deprecated void ofJdk() { assert Oven.minutes(loaves) == 14; }
                    @Test @Contract(pure = true) void ofEditor() { assert Oven.minutes(loaves) == 14; }
                    @Test @Story("a") @org.junit.platform.commons.annotation.Testable void own() { assert Oven.minutes(1) == 7; }
                    @ParameterizedTest @ValueSource(ints = 2) void onParameter(@Story("a") @NotNull int n) { assert Oven.minutes(n) == 14; }
                    @Test @org.junit.jupiter.api.condition.EnabledIf("java.lang.Thread#interrupted") void runsCode() { Oven.trays(1); }
                }""");
    }

    /** The one test of this lab is the last by name, and does not get all points, so that a loss would be noticed. */
    private static void writeMixed(String place, int otherTests) throws IOException {
        String others = IntStream.range(0, otherTests)
                .mapToObj(n -> "@Test void boils" + n + "() { assert kettle().boils(); }\n")
                .collect(Collectors.joining());
        write(place + "/Base.java", HEAD + """
                class Base {
                    int minutes() { return Oven.minutes(2); }
                    Kettle kettle() { return new Kettle(); }
                }""");
        write(place + "/Both.java", HEAD + "class Both extends Base {\n" + others + """
                @RepeatedTest(20) void fails() { assert 1 > 2; }
                @Test void reads() { new Thread().start(); }
                @Test void zeal() { assert minutes() == 14; }
                }""");
        write(place + "/tea/TeaTest.java", "package tea; import org.junit.Test; class TeaTest { broken");
    }

    @ParameterizedTest
    @CsvSource({
        "rows.zip, Rows.absolute",
        "rows.zip, Rows.relative",
        "rows.zip, Rows.file",
        "rows.zip, Rows.composed",
        "rows.zip, Rows.several",
        "labels, Labels.ofJdk",
        "labels, Labels.ofEditor",
        "labels, Labels.own",
        "labels, Labels.onParameter",
        "mixed, Both.zeal"
    })
    void aTestThatJunitRunsCounts(String learner, String name) throws IOException {
        assertThat(reportOf(learner).get("tests"))
                .as(reportOf(learner).toString())
                .anySatisfy(test -> {
                    assertThat(test.get("name").asString()).isEqualTo(name);
                    assertThat(test.get("kills")).isNotEmpty();
                    assertThat(test.toString()).doesNotContain("FAILED");
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"Rows.hidden", "Rows.real", "Rows.code"})
    void rowsComeFromNothingButTheLearnersFiles(String name) throws IOException {
        assertThat(reportOf("rows.zip").get("leftOut"))
                .anySatisfy(one -> assertThat(one.toString()).contains(name, "the kit has no file"));
    }

    @Test
    void anAnnotationThatRunsCodeIsRefused() throws IOException {
        assertThat(reportOf("labels").get("leftOut")).singleElement().asString().contains("runsCode", "EnabledIf");
    }

    @Test
    void theTestsOfOtherLabsCauseNoNotice() throws IOException {
        assertThat(summary).contains("rows.zip: not all tests were graded").doesNotContain("mixed:");
        assertThat(reportOf("mixed").toString()).doesNotContain("Kettle", "TeaTest");
        assertThat(reportOf("mixed").get("leftOut").toString()).doesNotContain("boils");
        assertThat(reportOf("mixed").get("remarks").toString()).contains("another lab", "Both.boils0");
    }

    @Test
    void theTestsOfOtherLabsCountTowardsNoLimit() throws Exception {
        writeMixed("many", Limits.TESTS + 1);

        assertThat(new WorkingFolder(folder).kit(0, "grade-tests many --course course"))
                .contains("Both.zeal", "Both.boils101 and 494 more.")
                .contains("they did not run: Both.boils98, Both.boils99, Both.fails, Both.reads.")
                .doesNotContain("only the first");
    }

    @Test
    void aGivenMethodThatDeclaresThrowsIsNoAssertion() throws IOException {
        assertThat(reportOf("bare").get("score").asDouble()).isZero();
        assertThat(reportOf("bare").toString()).contains("has an assertion");
    }

    private static JsonNode reportOf(String learner) throws IOException {
        return new ObjectMapper()
                .readTree(
                        folder.resolve("out/reports/" + learner + "/tests.json").toFile());
    }

    private static void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }
}
