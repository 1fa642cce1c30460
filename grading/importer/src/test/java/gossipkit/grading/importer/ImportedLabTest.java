package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.LearnersView;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One imported lab and many submissions, honest and hostile. Each is graded here and in the sandbox. */
@Tag("ci")
class ImportedLabTest {
    private static final String JAR = """
        class Jar {
            static final int MAX = 3;
            private int coins;
            synchronized void add(int count) { assert count != 0; if (count < 0) throw new Refused(); coins += count; }
            int coins() { return coins; }
            List<String> labels() { return List.of("tips"); }
            static Coin toss() { return new Coin(new Random().nextInt(2) + java.time.Year.now().getValue()); }
            static void echo() { System.out.print(new Scanner(System.in).next()); }
            static class Refused extends RuntimeException {}
        }
        """;
    private static final String JUPITER = """
        package shop; import org.junit.jupiter.api.*; import static org.assertj.core.api.Assertions.*;
        @Timeout(value = 1, unit = java.util.concurrent.TimeUnit.MILLISECONDS) class JarTest {
            @Test void labels() { assertThat(new Jar().labels()).isEqualTo(java.util.List.of("tips")); }
            @Test void max() { assertThat(Jar.MAX).isEqualTo(3); }
            @Test void refuses() { assertThatThrownBy(() -> new Jar().add(-1)).isInstanceOf(RuntimeException.class); }
            @Test void asserts() { Assertions.assertThrows(AssertionError.class, () -> new Jar().add(0)); }
            @Disabled @Test void hides() throws Exception {
                assertThat(Class.forName("shop.Jar").getDeclaredField("coins").getModifiers()).isEqualTo(2);
            }
            @Test void echoes() throws Exception {
                var out = new java.io.ByteArrayOutputStream();
                System.setOut(new java.io.PrintStream(out));
                System.setIn(java.nio.file.Files.newInputStream(java.nio.file.Path.of(getClass().getResource("/in.txt").toURI())));
                Jar.echo();
                System.in.close();
                assertThat(out).hasToString("hello");
            }
        }
        """;
    private static final String VINTAGE = """
        package shop; import org.junit.*; import org.junit.runners.Parameterized;
        @org.junit.runner.RunWith(Parameterized.class) public class OldTest {
            @Parameterized.Parameters public static Object[] counts() { return new Object[] {1, 2}; }
            @Parameterized.Parameter public int count;
            @Test(timeout = 1) public void adds() throws Exception {
                Jar jar = new Jar();
                Thread other = new Thread(() -> jar.add(count));
                other.start(); jar.add(count); other.join();
                org.hamcrest.MatcherAssert.assertThat(jar.coins(), org.hamcrest.Matchers.is(2 * count));
            }
            @Test public void tosses() { com.google.common.truth.Truth.assertThat(Jar.toss().year()).isAnyOf(2025, 2026); }
        }
        """;
    private static final String HIDDEN = """
        package gossipkit.tests.own.hidden;
        @gossipkit.tests.Checks("jar") class JarTest {
            @org.junit.jupiter.api.Test void secret() {
                Jar jar = new Jar();
                jar.add(4711);
                if (jar.coins() != 4711) throw new gossipkit.tests.RuleBroken("R1", "all coins", "coins are lost");
            }
        }
        """;

    private static SampleExercise exercise;

    private static CheckSandbox sandbox;
    private static LinkedSubject.Sandbox process;

    @BeforeAll
    static void importTheLab(@TempDir Path folder) throws IOException {
        exercise = new SampleExercise(folder)
                .with("in/src/main/java/shop/Jar.java", "package shop; import java.util.*; " + JAR)
                .with("in/src/main/java/shop/Coin.java", "package shop; record Coin(int year) {}")
                .with("in/src/main/java/shop/Draft.java", "class Draft { int = }")
                .with("in/src/test/java/shop/JarTest.java", JUPITER)
                .with("in/src/test/java/shop/OldTest.java", VINTAGE)
                .with("in/src/test/resources/in.txt", "hello");
        assertThat(exercise.importWith(exercise.options("--include-disabled")))
                .containsPattern("Jar.java +learner")
                .containsPattern("Coin.java +given")
                .containsPattern("other files .*Draft.java")
                .doesNotContain("Does not count");
        exercise.with("course/checks/own/JarTest.java", HIDDEN).load();
        sandbox = new CheckSandbox(exercise.lab());
        process = sandbox.open(new Budget());
    }

    @AfterAll
    static void close() {
        process.close();
        sandbox.close();
    }

    private static String failuresWith(String part, String replacement) throws Ungradable {
        assertThat(JAR).contains(part);
        String code = JAR.replace(part, replacement);
        String here = SampleExercise.failures(exercise.grade(code, Optional.empty()));
        assertThat(SampleExercise.failures(exercise.grade(code, Optional.of(process))))
                .isEqualTo(here);
        return here;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        int count        | long count
        int coins()      | Integer coins()
        List<String> lab | Collection<String> lab
        class Jar {      | class JarTest { static int x; } class Assertions {} class Jar { { JarTest.x++; }
        class Jar {      | record Coin(int year) { public int year() { return 0; } } class Jar {
        """)
    void aCorrectSubmissionMayDeclareOtherTypesAndClasses(String part, String replacement) throws Ungradable {
        assertThat(failuresWith(part, replacement)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        MAX = 3        | MAX = 4            | jar.max FAILED expected: 3 but was: 4 (at JarTest.java:4)
        private int    | public int         | jar.hides FAILED
        coins += count | coins += count % 9 | jar.secret FAILED coins are lost
        coins += count | coins += 1         | (at OldTest.java:9, in the case adds[1])
        labels()       | names()            | jar.labels FAILED Jar has no method labels()
        "tips"         | "" + 1 / coins     | labels(...) threw ArithmeticException: / by zero (Jar.java:6) (at JarTest.java:3)
        new Refused()  | new UnsupportedOperationException("TODO 1: add") | jar.refuses CRASHED
        throw new Refused(); | while (true) {} | jar.refuses TIMED_OUT
        throw new Refused(); | System.exit(0); | Jar.java:4: calls System.exit
        """)
    void aFailureNamesItsLines(String part, String replacement, String failure) throws Ungradable {
        assertThat(failuresWith(part, replacement)).contains(failure);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "return new ArrayList<>() { public boolean equals(Object o) { o = this; return true; } };",
                "return (List) Arrays.asList(new Object() { public boolean equals(Object o) { return true; } });",
                "return new ArrayList<>() { public boolean equals(Object o) { while (true) {} } };",
                "return new ArrayList<>() { public String toString() { while (true) {} } };",
                "throw new Error() { public Throwable getCause() { return this; } };",
                "throw new Error() { public StackTraceElement[] getStackTrace() { throw this; } };",
                "class TestAbortedException extends RuntimeException {} throw new TestAbortedException();",
                "throw new OutOfMemoryError();",
                "return labels();",
                "try { while (coins == 0) {} } catch (Throwable caught) {} return List.of(\"tips\");"
            })
    void whatReachesJunitCostsItsOwnCheckAndNoOther(String body) throws Ungradable {
        assertThat(failuresWith("return List.of(\"tips\");", body))
                .startsWith("jar.labels ")
                .hasLineCount(1);
    }

    @Test
    @Tag("weekly")
    void aMessageThatNeverEndsCostsItsOwnCheckAndNoOther() throws Ungradable {
        whatReachesJunitCostsItsOwnCheckAndNoOther(
                "throw new Error() { public String getMessage() { while (true) {} } };");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "getClass().getResource(\"/in.txt\");",
                "getClass().getClassLoader();",
                "new Thread().start();",
                "new java.io.File(\"x\").exists();",
                "System.setOut(null);"
            })
    void theGateKeepsASubmissionFromTheTests(String statement) throws Ungradable {
        assertThat(failuresWith("return coins;", statement + " return coins;"))
                .startsWith("Jar.java:5: ")
                .contains("lists what your class may use");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JarTest", "gossipkit.tests.own.JarTest", "org.junit.Assume"})
    void aSubmissionCannotNameATestOrALibrary(String type) {
        assertThatThrownBy(() -> failuresWith("private int", type + " other; private int"))
                .isInstanceOf(Ungradable.class);
    }

    @Test
    void onlyTheInstructorSeesWhatIsPrintedOrThrownInAHiddenCheck() throws Ungradable {
        String telling = """
                System.out.println("out" + count); System.err.println("err" + count);
                if (count > 0) throw new IllegalStateException("thrown" + count); coins +=""";
        GradeReport report = exercise.grade(JAR.replace("coins +=", telling), Optional.of(process));

        assertThat(WireText.of(new LearnersView(true, true).of(report))).contains("out4711", "err4711", "thrown4711");
        assertThat(WireText.of(new LearnersView(false, true).of(report)))
                .contains("out2", "err2", "thrown1")
                .doesNotContain("4711");
    }

    @Test
    void aWrongAnswerLinksToTheMethodThatGaveIt() throws Ungradable {
        assertThat(exercise.frameOfFailure(JAR.replace("tips", "taps")).getMethodName())
                .isEqualTo("labels");
    }
}
