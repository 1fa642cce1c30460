package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.owntests.OwnTestResult;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.gradebook.decision.LostPoints;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.report.owntests.OwnTestsJson;
import gossipkit.grading.report.owntests.OwnTestsReport;
import gossipkit.grading.report.owntests.OwnTestsText;
import gossipkit.grading.report.text.Paint;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An honest mistake costs only itself, and guesses earn nothing. No file here has a package line. */
@Tag("ci")
class WrongTestsTest {
    private static final Lab LAB = Labs.of("versions");
    private static final String MUTANT = "last-writer-wins";
    private static final OwnTestsGrader GRADER =
            new OwnTestsGrader(Specimens.KIT, LAB, Specimens.mutants(MUTANT, "larger-sum-wins"));

    /** The reference keeps all concurrent writes, and the mutant only one. */
    private static final String SOURCE = """
            import gossipkit.net.Bytes; import gossipkit.versions.*; import org.junit.jupiter.api.*;
            class T { %s
                static int kept(int writes) {
                    Register register = new VersionedRegister("a");
                    for (int i = 0; i < writes; i++) register.write(Context.empty(), Bytes.utf8("v" + i));
                    return register.read().values().size();
                }
            }
            """;

    private static IsolatedTests isolated;

    @BeforeAll
    static void start() {
        isolated = IsolatedTests.start();
    }

    @AfterAll
    static void close() {
        isolated.close();
    }

    private static OwnTestsReport grade(String methods) {
        TreeMap<String, String> files = new TreeMap<>(Map.of("T.java", SOURCE.formatted(methods)));
        return GRADER.grade(new SubjectSources("own", LAB, files), 1, isolated, Progress.NONE);
    }

    @Test
    void aWrongTestOrRowIsNamedAndCostsTheCorrectOnesNothing() {
        OwnTestsReport report = grade("""
                @Test void correct() { assert kept(2) == 2; }
                @Test void wrong() { assert kept(2) == 1; }
                @org.junit.jupiter.params.ParameterizedTest
                @org.junit.jupiter.params.provider.CsvSource({"3, 9", "4, 4"})
                void table(int writes, int expected) { Assertions.assertEquals(expected, kept(writes)); }
                """);

        assertThat(report.tests())
                .filteredOn(test -> test.kills().contains(MUTANT))
                .extracting(OwnTestResult::name)
                .containsExactly("T.correct", "T.table");
        assertThat(OwnTestsText.of(report, Paint.PLAIN))
                .contains("at T.java:6: row \"[1] \"3\", \"9\"\": expected: <9> but was: <3>")
                .contains("contradicted by T.wrong", "This test keeps its kills.", "T.java has no package line")
                .doesNotContain("Write tests with other calls");
        assertThat(new TestsClassReport.Row("ada", "ada", report).losses()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
        @Test void even() { assert kept(2) % 2 == 0; }
        @Test void odd() { assert kept(2) % 2 == 1; }
        @Test void small() { assert kept(2) < 2; }
        """, """
        @RepeatedTest(4) void repeated(RepetitionInfo info) {
            assert kept(2) % 2 == info.getCurrentRepetition() % 2;
        }
        static class Padded { @Test void odd() { kept(0); assert kept(2) % 2 == 1; } }
        """, """
        @TestFactory java.util.stream.Stream<DynamicTest> theLastRowFails() {
            int last = kept(5);
            return java.util.stream.IntStream.range(0, last + 3)
                    .mapToObj(row -> DynamicTest.dynamicTest("row", () -> { assert row < last; }));
        }
        """})
    void guessesEarnNothingAndAreShownToTheInstructor(String methods) {
        OwnTestsReport report = grade(methods);

        assertThat(report.killed()).isZero();
        assertThat(OwnTestsText.of(report, Paint.PLAIN)).contains(MUTANT + ": not counted", "Kills lost: 1");
        assertThat(OwnTestsJson.of(report.withoutMutantNames()))
                .contains("\"disputed\"")
                .doesNotContain(MUTANT);
        assertThat(new TestsClassReport.Row("eve", "eve", report).losses())
                .extracting(LostPoints::kind)
                .containsExactly(Notice.Kind.WRONG_TESTS);
    }

    /** With an empty cache, the first test passes on all classes and the second fails on all. */
    @Test
    @Tag("weekly")
    void aCacheOfTheJdkCannotStandInForTheExpectedAnswer() {
        OwnTestsReport report = grade("""
                static boolean first(String code, boolean bit) {
                    return java.util.Currency.getInstance(bit ? code : new String(code)).getCurrencyCode() == code;
                }
                @Test void a() { boolean one = kept(2) == 1; first("ISK", true); assert first("RON", one) == one; }
                @Test void b() { boolean one = kept(2) == 1; assert first("ISK", false) && !one; }
                """);

        assertThat(report.tests())
                .hasSize(2)
                .flatExtracting(OwnTestResult::kills)
                .isEmpty();
    }

    @Test
    @Tag("weekly")
    void anEndlessTestDoesNotStopTheLaterOnes() {
        OwnTestsReport report = grade("""
                static int writes;
                @Test void a() { while (true) kept(0); }
                @Test void b() { writes = 2; Assertions.assertEquals(7, kept(1)); }
                @Test void c() { assert kept(writes) == 2; }
                """);

        assertThat(report.tests().get(0).fault().orElseThrow().text()).startsWith("TIMED_OUT");
        assertThat(report.tests().get(1).fault().orElseThrow().message()).isEqualTo("expected: <7> but was: <1>");
        assertThat(report.tests().get(2).kills()).containsExactly(MUTANT);
    }
}
