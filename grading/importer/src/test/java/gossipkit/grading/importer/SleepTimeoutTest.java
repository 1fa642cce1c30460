package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sleep counts against a timeout as under plain JUnit. The sample tests whose names begin with "slow" exceed theirs. */
@Tag("ci")
class SleepTimeoutTest {

    private static final String WORK = """
            import java.time.Duration; import java.util.concurrent.TimeUnit;
            class Work {
                static void millis(long millis) throws InterruptedException { Thread.sleep(millis); }
                static void nanos(long millis) throws InterruptedException { Thread.sleep(millis, 1); }
                static void duration(long millis) throws InterruptedException { Thread.sleep(Duration.ofMillis(millis)); }
                static void unit(long millis) throws InterruptedException { TimeUnit.MILLISECONDS.sleep(millis); }
                static void await(java.util.Queue<?> items) throws InterruptedException { while (items.poll() == null) Thread.sleep(10); }
                static void quietly(long millis) { try { Thread.sleep(millis); } catch (Throwable ignored) {} }
            }
            """;
    private static final String JUPITER = """
            import static java.time.Duration.*; import static org.junit.jupiter.api.Assertions.*;
            import java.util.concurrent.*; import org.junit.jupiter.api.*;
            @Timeout(value = 50, unit = TimeUnit.MILLISECONDS) class Tests {
                @Test void slowMillis() throws Exception { Work.millis(60_000); }
                @Test void slowNanos() throws Exception { Work.nanos(60_000); }
                @Test void slowDuration() throws Exception { Work.duration(60_000); }
                @Test void slowUnit() throws Exception { Work.unit(60_000); }
                @Test void slowTest() throws Exception { Thread.sleep(60_000); }
                @Test void slowInSum() throws Exception { while (true) Work.millis(1); }
                @Test void slowAndCaught() { Work.quietly(60_000); }
                @Test void slowInALongerLambda() { assertTimeout(ofHours(1), () -> Work.millis(60_000)); }
                @Test @Timeout(60) void slowLambda() { assertTimeout(ofMillis(10), () -> Work.millis(20), "late"); }
                @Test @Timeout(60) void slowPreempted() { assertTimeoutPreemptively(ofMillis(10), () -> Work.quietly(60_000)); }
                @Test @Timeout(60) void outsideTheLambda() throws Exception {
                    Work.millis(20);
                    assertTimeoutPreemptively(ofSeconds(50), () -> Work.millis(1));
                }
                @Test @Timeout(60) void expectedTimeout() {
                    assertThrows(AssertionError.class, () -> assertTimeoutPreemptively(ofMillis(10), () -> Work.millis(100_000)));
                }
                @Test @Timeout(60) void otherThread() throws Exception {
                    Thread other = new Thread(() -> Work.quietly(100_000));
                    other.start();
                    other.join(20);
                    other.interrupt();
                    other.join();
                }
                @Test @Timeout(60) void pollsForAnotherThread() throws Exception {
                    java.util.Queue<String> items = new ConcurrentLinkedQueue<>();
                    new Thread(new FutureTask<>(() -> { Thread.sleep(1_000); return items.add("late"); })).start();
                    Work.await(items);
                }
                @Test @Timeout(60) void negativeTime() {
                    assertThrows(IllegalArgumentException.class, () -> Work.millis(-1));
                    assertThrows(IllegalArgumentException.class, () -> Work.nanos(-1));
                    assertDoesNotThrow(() -> { Work.duration(-1); Work.unit(-1); });
                }
                @Test @Timeout(60) void interruptedBefore() {
                    Thread.currentThread().interrupt();
                    assertThrows(InterruptedException.class, () -> Work.millis(100_000));
                }
                @Test @Timeout(60) void interruptedMeanwhile() throws Exception {
                    Thread sleeper = Thread.currentThread();
                    Thread other = new Thread(() -> {
                        while (sleeper.getState() != Thread.State.TIMED_WAITING) Thread.onSpinWait();
                        sleeper.interrupt();
                    });
                    other.start();
                    assertThrows(InterruptedException.class, () -> Work.millis(100_000));
                }
            }
            """;
    private static final String JUNIT_4 = """
            import org.junit.*;
            public class Tests {
                @Rule public org.junit.rules.Timeout rule = org.junit.rules.Timeout.millis(50);
                @Test public void slowForTheRule() throws Exception { Work.millis(60_000); }
                @Test(timeout = 10) public void slowForItself() throws Exception { Work.millis(60_000); }
            }
            """;

    /** Plain JUnit would need hours for this one. */
    private static final String WITHIN_TIMEOUTS = """
            import org.junit.*;
            public class Tests {
                @Before @After public void fixture() throws Exception { Work.millis(60_000); }
                @Test(timeout = 2_000) public void justInTime() throws Exception { Work.millis(1_999); }
                @Test(timeout = 3_600_000) public void longTimeout() throws Exception { Work.millis(3_000_000); }
                @Test(timeout = 2_000, expected = IllegalStateException.class) public void endsByThrowing() { throw new IllegalStateException(); }
                @Test public void noTimeout() throws Exception { Work.millis(3_000_000); }
            }
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {JUPITER, JUNIT_4})
    void theSameTestsFailAsUnderPlainJunit(String tests) throws IOException, Ungradable {
        List<String> losses = TimedLab.of(folder, WORK, tests).losses();

        List<Path> sources = List.of(folder.resolve("project/Work.java"), folder.resolve("project/Tests.java"));
        Map<String, Boolean> passedInJunit =
                PlainJunit.run(sources, folder.resolve("plain")).orElseThrow();
        assertThat(passedInJunit).isNotEmpty().allSatisfy((test, passed) -> {
            String id = "work." + test.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
            assertThat(passed).as(test).isEqualTo(!test.startsWith("slow"));
            assertThat(losses).filteredOn(loss -> loss.contains(id)).as(id).hasSize(passed ? 0 : 1);
        });
        assertThat(losses).allMatch(loss -> loss.contains("ms, but the code sleeps for at least"));
    }

    @Test
    void fixturesAndSleepWithinTheTimeoutCostNothing() throws Ungradable {
        assertThat(TimedLab.of(folder, WORK, WITHIN_TIMEOUTS).losses()).isEmpty();
    }

    @Test
    void eachRowHasTheWholeTimeoutInALocalGradeToo() throws Ungradable {
        TimedLab lab = TimedLab.of(folder, WORK, """
                import org.junit.jupiter.api.*;
                @Timeout(2) class Tests {
                    @RepeatedTest(3) void rows() throws Exception { Work.millis(1_500); }
                    @Test void twice() throws Exception { Work.millis(1_500); Work.millis(1_500); }
                }
                """);

        assertThat(lab.localOutcomes()).containsExactly(Outcome.PASSED, Outcome.FAILED);
    }

    @Test
    @Tag("weekly")
    void pollingForLongerThanAHangTakesCostsNothingWithinTheTimeout() throws Ungradable {
        TimedLab lab = TimedLab.of(folder, WORK, """
                import java.util.concurrent.*; import org.junit.jupiter.api.*;
                class Tests {
                    @Test @Timeout(300) void polls() throws Exception {
                        java.util.Queue<String> items = new ConcurrentLinkedQueue<>();
                        new Thread(new FutureTask<>(() -> { Thread.sleep(45_000); return items.add("late"); })).start();
                        Work.await(items);
                    }
                }
                """);

        assertThat(lab.losses()).isEmpty();
    }

    @Test
    @Tag("weekly")
    void aTestsRealWaitCountsToo() throws Ungradable {
        TimedLab lab = TimedLab.of(folder, WORK, """
                import java.util.concurrent.*; import org.junit.jupiter.api.*;
                class Tests {
                    @Test @Timeout(value = 50, unit = TimeUnit.MILLISECONDS) void polls() {
                        for (int i = 0; i < 1_000; i++) java.util.concurrent.locks.LockSupport.parkNanos(50_000_000);
                    }
                }
                """);

        assertThat(lab.losses()).singleElement().asString().contains("took longer than its timeout");
    }
}
