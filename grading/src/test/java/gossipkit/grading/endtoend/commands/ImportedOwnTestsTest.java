package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Learners' own tests in an imported lab with JUnit 4, Truth, a library and a hidden test. */
@Tag("ci")
class ImportedOwnTestsTest {

    private static final String HEAD = "package post; import org.junit.*; import static org.junit.Assert.*; ";
    private static final String GIVEN = HEAD + """
            public class StampTest extends Letters {
                java.io.File prices = new java.io.File("price.txt");
                @Test public void light() { com.google.common.truth.Truth.assertThat(Stamp.price(LIGHT)).isEqualTo(12); }
            }
            """;

    @TempDir
    private static Path folder;

    private static JsonNode report;

    @BeforeAll
    static void importAndGrade() throws Exception {
        Programs.requireSandbox();
        write(
                "Scale.java",
                "package scale; public class Scale extends java.util.Properties { public static int tare() { return 2; }"
                        + " public static void warmUp() { new Thread().start(); } }");
        write("course/course.yaml", "");
        write("in/Stamp.java", """
                package post;
                public class Stamp {
                    public static int price(int grams) { return grams + scale.Scale.tare(); }
                    public static int express(int price) { return price * 3; }
                    public static int untested(int price) { return price - 1; }
                    public static void echo() { System.out.print(new java.util.Scanner(System.in).next()); }
                }
                """);
        write(
                "in/Letters.java",
                HEAD + "public abstract class Letters { static final int LIGHT = 10; @Before public void open() {} }");
        write("in/price.txt", "3");
        write("in/StampTest.java", GIVEN);
        write(
                "in/HiddenTest.java",
                HEAD + "public class HiddenTest { @Test public void fast() { assertEquals(18, Stamp.express(6)); } }");
        tool("javac", "--release", "17", "-d", folder + "/classes", folder + "/Scale.java");
        tool("jar", "cf", folder + "/in/scale.jar", "-C", folder + "/classes", ".");
        assertThat(kit(0, "lab import post in")).contains("can grade learners' own tests: 2");

        writeOwnTests();
        kit(0, "grade-tests ada --out out");
        report = new ObjectMapper().readTree(folder.resolve("out/tests.json").toFile());
    }

    private static void writeOwnTests() throws IOException {
        write("ada/StampTest.java", GIVEN);
        write("ada/Four.java", HEAD + """
                public class Four extends Letters {
                    @Rule public org.junit.rules.TestRule limit = new org.junit.rules.Timeout(1, java.util.concurrent.TimeUnit.NANOSECONDS);
                    @Test public void copied() { assertEquals(12, Stamp.price(LIGHT)); }
                    @Test(timeout = 1) public void hamcrest() { assertThat(Stamp.express(3), org.hamcrest.Matchers.is(9)); }
                    @Test public void truth() { com.google.common.truth.Truth.assertThat(Stamp.express(3)).isEqualTo(9); }
                    @Test public void library() { assertEquals(6, Stamp.express(scale.Scale.tare())); }
                    @Test public void streams() {
                        var out = new java.io.ByteArrayOutputStream();
                        System.setOut(new java.io.PrintStream(out));
                        System.setIn(new java.io.ByteArrayInputStream(("" + Stamp.express(3)).getBytes()));
                        Stamp.echo();
                        assertEquals("9", out.toString());
                    }
                    @Rule public org.junit.rules.TemporaryFolder own = new org.junit.rules.TemporaryFolder();
                    @Test public void files() throws Exception {
                        var moved = own.newFile();
                        assertTrue(new java.io.File("price.txt").renameTo(moved));
                        assertEquals(9, Stamp.express(new java.util.Scanner(moved).nextInt()));
                    }
                    @Test public void inside() { scale.Scale.warmUp(); }
                    @Test public void bean() { org.hamcrest.Matchers.hasProperty("class").matches(this); }
                    @Test public void runner() throws Exception { new org.junit.runners.JUnit4(Four.class); }
                    @Test public void inherited() throws Exception { new scale.Scale().loadFromXML(null); }
                }
                """);
        write("ada/Sleepy.java", HEAD + """
                public class Sleepy {
                    @Rule public org.junit.rules.Timeout limit = org.junit.rules.Timeout.seconds(2);
                    static void check(long millis) throws Exception { Thread.sleep(millis); assertEquals(9, Stamp.express(3)); }
                    @Test public void inTime() throws Exception { check(1_999); }
                    @Test public void rule() throws Exception { check(2_001); }
                    @Test(timeout = 30) public void attribute() throws Exception { check(2_001); }
                }
                @org.junit.jupiter.api.Timeout(1) class Timed {
                    @org.junit.jupiter.api.Nested class Inner {
                        @org.junit.jupiter.api.Test void enclosed() throws Exception { Sleepy.check(2_001); }
                    }
                }
                """);
        write("ada/Three.java", """
                public class Three extends junit.framework.TestCase {
                    private int price;
                    protected void setUp() { price = 3; }
                    public void testFast() { assertEquals(9, Stamp.express(price)); }
                }
                """);
        write("ada/Rows.java", """
                package gossipkit.exercise.post; import org.junit.runners.Parameterized;
                @org.junit.runner.RunWith(Parameterized.class) public class Rows {
                    @Parameterized.Parameters public static Object[] rows() { return new int[][] {{0, 0}, {1, 77}, {Stamp.price(1), 9}}; }
                    @Parameterized.Parameter public int[] row;
                    @org.junit.Test public void fast() { assert Stamp.express(row[0]) == row[1]; }
                }
                """);
        write("ada/Foreign.java", HEAD + """
                @org.junit.runner.RunWith(org.junit.experimental.theories.Theories.class)
                public class Foreign { @Test public void runs() { Stamp.price(1); } }
                """);
        write(
                "ada/Assume.java",
                "package org.junit; public class Assume { @org.junit.Test public void poses() { post.Stamp.price(1); } }");
    }

    @ParameterizedTest
    @CsvSource({
        "Four.hamcrest, 2",
        "Four.truth, 2",
        "Four.library, 2",
        "Four.streams, 2",
        "Four.files, 2",
        "Sleepy.inTime, 2",
        "Three.testFast, 2",
        "Rows.fast, 2",
        "Four.copied, 0"
    })
    void aTestMayUseWhatTheTeachersTestsUse(String name, int kills) {
        assertThat(report.get("tests")).as(report.toString()).anySatisfy(test -> {
            assertThat(test.get("name").asString()).isEqualTo(name);
            assertThat(test.get("fault")).isNull();
            assertThat(test.get("kills")).hasSize(kills);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "Four.inside, Thread",
        "Four.bean, hasProperty",
        "Four.runner, JUnit4",
        "Four.inherited, loadFromXML",
        "Foreign.runs, Theories",
        "Assume.java, the package org.junit belongs to"
    })
    void aLibraryIsNoWayAroundTheGate(String name, String reason) {
        assertThat(report.get("leftOut"))
                .anySatisfy(one -> assertThat(one.toString()).contains(name, reason));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"rule | 2,000", "attribute | 30", "enclosed | 1,000"})
    void sleepCountsAgainstTheTimeoutOfALearnersTest(String name, String millis) {
        assertThat(report.get("tests"))
                .filteredOn(test -> test.get("name").asString().endsWith("." + name))
                .singleElement()
                .asString()
                .contains("the timeout is " + millis + " ms, but the code sleeps for at least 2,001 ms");
    }

    @Test
    void onlyWhatHiddenTestsAloneKillEarnsPoints() {
        assertThat(report.get("mutants").findValuesAsString("id")).hasSize(2).allMatch(id -> id.contains("express"));
        assertThat(report.get("score").asInt()).isEqualTo(100);
        assertThat(report.get("tests").toString()).doesNotContain("StampTest");
    }

    @Test
    void aBatchGivesNoMarksIfNoMutantCounts() throws Exception {
        write("cohort/ina/StampTest.java", GIVEN);
        write("course/course.yaml", "labs: {post: {points: {stamp: 100, hidden: 0}}}");

        assertThat(kit(2, "batch cohort --tests --lab post")).contains("own tests cannot be graded");
    }

    @Test
    @Tag("weekly")
    void generatedMutantsMakeNoMutationScore() throws Exception {
        assertThat(kit(0, "mutants --lab post"))
                .contains("generated mutants: 4", "written mutants: none")
                .doesNotContain("4 of 4");
    }

    private static void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }

    private static void tool(String name, String... arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    private static String kit(int exitCode, String line) throws Exception {
        return new WorkingFolder(folder).kit(exitCode, line + " --course course");
    }
}
