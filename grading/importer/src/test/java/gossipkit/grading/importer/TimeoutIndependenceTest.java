package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test with a timeout keeps its limits, whatever other tests and rows have done. Tests run in the order of their names. */
class TimeoutIndependenceTest {

    private static final String TESTS = """
            import org.junit.jupiter.api.MethodOrderer; import org.junit.jupiter.api.RepeatedTest;
            import org.junit.jupiter.api.Test; import org.junit.jupiter.api.TestMethodOrder;
            import org.junit.jupiter.api.Timeout;
            @TestMethodOrder(MethodOrderer.MethodName.class) class Tests { %s }
            """;
    private static final String WORK = """
            import java.util.ArrayList;
            class Work {
                static long hash = 1;
                static void spin(long times) { for (long i = 0; i != times; i++) hash = hash * 31 + i; }
                static void fill(int count) { var all = new ArrayList<byte[]>(); while (all.size() != count) all.add(row()); }
                static byte[] row() { byte[] row = new byte[200]; for (int i = 0; i < 200; i++) row[i] = 1; return row; }
                static void hang() { java.math.BigInteger.TEN.pow(30_000_000).toString(7); }
            }
            """;

    @TempDir
    private Path folder;

    private List<String> losses(String tests) throws Ungradable {
        return TimedLab.of(folder, WORK, TESTS.formatted(tests)).losses();
    }

    @Test
    void aSmallTestPassesAfterLargeOnesHaveTimedOut() throws Ungradable {
        String timeout = "@Test @Timeout(value = 50, unit = java.util.concurrent.TimeUnit.MILLISECONDS) ";

        assertThat(losses(timeout + "void a() { Work.spin(-1); }"
                        + timeout + "void b() { Work.spin(-1); }"
                        + timeout + "void c() { Work.spin(20_000_000); }"))
                .satisfiesExactly(
                        text -> assertThat(text).startsWith("work.a fails: a call ran too long"),
                        text -> assertThat(text).startsWith("work.b fails: a call ran too long"));
    }

    /** A timeout above 150 ms has no limit of steps, so the clock stops the first two tests. */
    @Test
    @Tag("weekly")
    void aSmallTestMeetsTheClockAfterLargeOnesHaveRunOutOfTime() throws Ungradable {
        String timeout = "@Test @Timeout(value = 400, unit = java.util.concurrent.TimeUnit.MILLISECONDS) ";

        assertThat(losses(timeout + "void a() { Work.spin(-1); }"
                        + timeout + "void b() { Work.spin(-1); }"
                        + timeout + "void c() { Work.spin(200_000_000); }"))
                .satisfiesExactly(
                        text -> assertThat(text).startsWith("work.a fails: a call ran too long"),
                        text -> assertThat(text).startsWith("work.b fails: a call ran too long"));
    }

    @Test
    @Tag("weekly")
    void aTestThatIsCutShortHasNotRun() throws Ungradable {
        String tests = TESTS.formatted("""
                @Test void a() { Work.spin(-1); }
                @Test void b() { Work.spin(-1); }
                @Test void c() { Work.spin(200_000_000); }
                """);

        assertThat(TimedLab.of(folder, WORK, tests).localOutcomes())
                .containsExactly(Outcome.TIMED_OUT, Outcome.TIMED_OUT, Outcome.NOT_RUN);
    }

    @Test
    @Tag("ci")
    void growingDataIsStoppedOnlyIfItDoesNotFit() throws Ungradable {
        assertThat(losses("""
                        @Test @Timeout(10) void endless() { Work.fill(-1); }
                        @Test @Timeout(10) void large() { Work.fill(500_000); }
                        """))
                .singleElement()
                .asString()
                .startsWith("work.endless fails: a call ran too long and was stopped");
    }

    @Test
    @Tag("weekly")
    void aKnownLoopCutsOnlyTestsWithoutATimeoutShort() throws Ungradable {
        assertThat(losses("""
                        @Test void a() { Work.spin(-1); }
                        @Test void b() { Work.spin(-1); }
                        @Test void c() { Work.spin(200_000_000); }
                        @Test @Timeout(2) void d() { Work.spin(200_000_000); }
                        """))
                .hasSize(3)
                .last()
                .asString()
                .contains("work.c", "a call was cut short in the loop at Work.java:4");
    }

    @Test
    @Tag("weekly")
    void hangsSpareTheOtherTestsWithATimeout() throws Ungradable {
        assertThat(losses("""
                        @Test void a() { while (true) Work.hang(); }
                        @Test void b() { while (true) Work.hang(); }
                        @Test void c() { while (true) Work.hang(); }
                        @Test @Timeout(1) void d() { Work.spin(1); }
                        """)).hasSize(3).noneMatch(text -> text.startsWith("work.d"));
    }

    @Test
    @Tag("weekly")
    void rowsTogetherMayTakeLongerThanOneTest() throws Ungradable {
        assertThat(losses("@RepeatedTest(60) @Timeout(2) void rows() { Work.spin(400_000_000); }"))
                .isEmpty();
    }
}
