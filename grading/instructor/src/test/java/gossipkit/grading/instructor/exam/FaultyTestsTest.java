package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.owntests.OwnTestResult;
import gossipkit.grading.core.owntests.TestResults;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.core.submission.UngradedCode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One learner's tests, with a fault in nearly each file: they are graded once, and each test here reads the results. */
@Tag("ci")
class FaultyTestsTest {

    private static final Lab LAB = Labs.of("versions");

    /** The second line of each file is its first line here. */
    private static final Map<String, String> CLASSES =
            Map.of("Mixed", """
            class Mixed {
                @Test void good() { Story.twoWrites(); }
                @Test void ownGetter() {
                    new VersionedRegister("a").getReplica(); }
                @Test void thread() { new Thread().start(); }
                @Test void byAHelper() { helper(); }
                void helper() { Clocks.union(new VersionedRegister("a")); }
                @Test private void hidden() {}
                @Test int returns() { return 1; }
                class Inner { @Test void forgotten() {} }
                @Nested class In { @net.jqwik.api.Example void example() {} }
                static class Apart { @Test void good() { Story.twoWrites(); } }
                @Test void folder(@org.junit.jupiter.api.io.TempDir java.nio.file.Path folder) {}
                void unused() { System.exit(0); }
            }""", "Setup", """
            class Setup { @BeforeAll void start() {} @Test void test() {} }""", "Old", """
            import org.junit.Test;
            class Old { @Test public void test() { Story.twoWrites(); } }""", "Base", """
            abstract class Base { @Test void orphan() {} }""", "Steps", """
            @TestMethodOrder(MethodOrderer.OrderAnnotation.class) class Steps {
                static Register register = new VersionedRegister("a");
                @Test @Order(1) void write() { register.write(Context.empty(), Bytes.utf8("x")); }
                @Test @Order(2) void forbidden() { System.exit(0); }
                @Test @Order(3) void again() { register.write(Context.empty(), Bytes.utf8("y")); }
                @Test @Order(4) void atLast() { assert register.read().values().size() != 1; }
            }""", "Story", """
            class Story {
                static void twoWrites() {
                    Register register = new VersionedRegister("a");
                    register.write(Context.empty(), Bytes.utf8("x"));
                    register.write(Context.empty(), Bytes.utf8("y"));
                    Assertions.assertEquals(2, register.read().values().size());
                }
            }""");

    private static TestResults results;

    @BeforeAll
    static void grade() throws Ungradable {
        TreeMap<String, String> files = new TreeMap<>();
        CLASSES.forEach((name, text) -> files.put(
                name + ".java",
                "package gossipkit.exercise.versions; import gossipkit.net.*; import gossipkit.versions.*;"
                        + " import org.junit.jupiter.api.*; import org.junit.jupiter.api.Order;\n" + text));
        files.put(
                "Scratch.java", "package gossipkit.sim; class Scratch { @org.junit.jupiter.api.Test void test() {} }");
        OwnTestsGrader grader = new OwnTestsGrader(
                Specimens.KIT,
                LAB,
                Specimens.mutants("last-writer-wins", "answers-with-all-it-knows", "larger-sum-wins"));
        try (IsolatedTests isolated = IsolatedTests.start()) {
            results = grader.run(new SubjectSources("own", LAB, files), 1, isolated, Progress.NONE)
                    .results();
        }
    }

    private static OwnTestResult test(String name) {
        return results.tests().stream()
                .filter(test -> test.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Mixed.good", "Mixed.Apart.good", "Steps.atLast"})
    void aTestWithoutAFaultKillsWhatItFinds(String name) {
        assertThat(test(name).kills()).containsExactly("last-writer-wins");
    }

    @Test
    void aMutantWhoseOtherAnswerNoTestChecksIsOnlyReached() {
        assertThat(test("Mixed.good").reaches()).containsExactly("answers-with-all-it-knows");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Mixed.java:5, test Mixed.ownGetter        | method getReplica(). A graded test cannot use
            Mixed.java:6, test Mixed.thread           | must not start threads. Make the calls one after another
            Mixed.java:8, test Mixed.byAHelper        | your other classes in src/main
            Mixed.java:9, test Mixed.hidden           | remove the word private
            Mixed.java:10, test Mixed.returns         | make it void
            Mixed.java:11, test Mixed.Inner.forgotten | write @Nested
            Mixed.java:12, test Mixed.In.example      | write @Group
            Mixed.java:14, test Mixed.folder          | must not use files
            Mixed.java:15                             | calls System.exit
            Setup.java:2, test Setup.test             | must be static
            Old.java:2, test Old.test                 | this is JUnit 4
            Base.java:2, test Base.orphan             | no test class inherits
            Steps.java:5, test Steps.forbidden        | calls System.exit
            Scratch.java:1, test Scratch.test         | the package gossipkit.sim belongs to
            """)
    void whatIsLeftOutIsNamedWithItsLineAndWhatToDo(String title, String reason) {
        List<UngradedCode> all = results.leftOut();

        assertThat(all).hasSize(14);
        assertThat(all)
                .filteredOn(one -> one.title().equals(title))
                .singleElement()
                .satisfies(one -> assertThat(one.reason()).contains(reason));
    }
}
