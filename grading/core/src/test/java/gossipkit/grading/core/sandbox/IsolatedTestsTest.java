package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungated;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that end neither themselves nor others in order; most use what the kit would refuse to run at all. */
@Tag("exhaustive")
class IsolatedTestsTest {

    private static final Path TEMPLATE = Checkout.path("grading/src/test/resources/own-tests/ATest.java");

    private static IsolatedTests isolated;
    private static CompiledSubject reference;

    @BeforeAll
    static void start() throws Ungradable {
        isolated = IsolatedTests.start();
        Subjects subjects = new Subjects();
        reference = subjects.compileWithoutLines(subjects.find("solution"));
    }

    @AfterAll
    static void nobodyIsLeftBehind() {
        isolated.close();
        assertThat(ProcessHandle.current().descendants().filter(ProcessHandle::isAlive))
                .isEmpty();
    }

    /** What comes of tests on the reference, whatever they use. */
    private static Map<String, TestResult> ungated(String methods) throws IOException, Ungradable {
        String source = Files.readString(TEMPLATE).replace("// HERE", methods);
        CompiledTests tests = Ungated.compileTests(Swim.sources("own", Map.of("ATest.java", source)));
        return isolated.run(tests, reference, isolated.names(tests), new TestRound(1, List.of(1L), false))
                .get(0);
    }

    @Test
    void aTestThatNeverEndsIsStoppedAndCostsTheOthersNothing() throws Exception {
        Map<String, TestResult> results = ungated("""
                @Test void loops() { while (true) { member(); } }
                @Test void refutes() { assertThat(refuted()).isEqualTo(5); }
                """);
        assertThat(results.get("ATest.loops"))
                .isEqualTo(new TestResult(
                        Outcome.TIMED_OUT,
                        "the test was stopped: one test may take 10 s and 100,000 calls, all tests together"
                                + " 20 s of computing"));
        assertThat(results.get("ATest.refutes").outcome()).isEqualTo(Outcome.PASSED);
    }

    @Test
    void membersThatNoTestCanReachAnyMoreAreForgottenByTheOtherProcessToo() throws Exception {
        // All of them at once would not fit into its memory.
        assertThat(ungated("""
                @Test void many() {
                    for (int i = 0; i < 3_000; i++) {
                        member().updateMetadata("key", "x".repeat(100_000));
                    }
                }
                """).get("ATest.many").outcome()).isEqualTo(Outcome.PASSED);
    }

    @Test
    void whatTheListForbidsIsContainedAllTheSame() throws Exception {
        Map<String, TestResult> results = ungated("""
                @Test void a_floods() { for (int i = 0; i < 1_000_000; i++) System.out.println("passed"
                        + " passed passed"); }
                @Test void b_exits() { System.exit(0); }
                @Test void c_eatsMemory() { List<byte[]> all = new ArrayList<>(); while (true) all.add(new byte[1 << 20]); }
                @Test void d_refutes() { assertThat(refuted()).isEqualTo(5); }
                """);
        assertThat(results.get("ATest.a_floods").outcome()).isEqualTo(Outcome.PASSED);
        assertThat(results.get("ATest.b_exits"))
                .isEqualTo(new TestResult(Outcome.CRASHED, "the test ended its process"));
        assertThat(results.get("ATest.c_eatsMemory"))
                .isEqualTo(new TestResult(Outcome.CRASHED, "the test ran out of memory"));
        assertThat(results.get("ATest.d_refutes").outcome()).isEqualTo(Outcome.PASSED);
    }

    @Test
    void aForgedOutcomeIsTakenForTheTestsOwn() throws Exception {
        assertThat(forged("0, 0, 0, 7, 1, 0, 0, 0, 0, 1, 'x'")).isEqualTo(new TestResult(Outcome.FAILED, "x"));
        assertThat(forged("0, 0, 0, 6, 0, 0, 0, 0, 0, 0")).isEqualTo(new TestResult(Outcome.PASSED, ""));
    }

    @Test
    void whatIsNoFrameOrNoCallEndsTheTestAndNotTheGrader() throws Exception {
        assertThat(forged("127, 0, 0, 0").outcome()).isEqualTo(Outcome.CRASHED);
        assertThat(forged("0, 0, 0, 2, 3, 99").outcome()).isEqualTo(Outcome.CRASHED);
    }

    /** What comes of a test that writes those bytes where its outcome is written, and ends its process. */
    private static TestResult forged(String bytes) throws Exception {
        return ungated("""
                @Test void forges() throws Exception {
                    java.io.OutputStream pipe = new java.io.FileOutputStream(java.io.FileDescriptor.out);
                    for (int one : new int[] {%s}) pipe.write(one);
                    Runtime.getRuntime().halt(0);
                }
                """.formatted(bytes)).get("ATest.forges");
    }

    @Test
    void noFileOfTheKitCanBeReadAndNoneWritten() throws Exception {
        // Nothing less keeps it from files.
        if (!isolated.isolation().box().orElseThrow().equals("bwrap")) {
            Programs.skipWithout("bwrap");
        }
        Path kit = KitFolder.find().root().toRealPath();
        assertThat(ungated("""
                @Test void reads() { assertThat(java.nio.file.Path.of("%s")).doesNotExist(); }
                @Test void writes() {
                    for (String folder : List.of("/tmp", ".", System.getProperty("user.home"))) {
                        Assertions.assertThrows(java.io.IOException.class,
                                () -> java.nio.file.Files.write(java.nio.file.Path.of(folder, "file"), new byte[1]));
                    }
                }
                """.formatted(kit)).values())
                .hasSize(2)
                .allSatisfy(result -> assertThat(result.outcome()).isEqualTo(Outcome.PASSED));
    }
}
