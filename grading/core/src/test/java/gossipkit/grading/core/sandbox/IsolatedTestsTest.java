package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.compiler.TrustedCompiler;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.owntests.Implementation;
import gossipkit.grading.core.owntests.OwnTestResult;
import gossipkit.grading.core.owntests.TestBench;
import gossipkit.grading.core.owntests.UngatedTests;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that end neither themselves nor others in order; most use what the kit would refuse to run at all. */
@Tag("ci")
class IsolatedTestsTest {

    private static final Path TEMPLATE = Checkout.path("grading/src/test/resources/own-tests/ATest.java");

    private static IsolatedTests isolated;
    private static TestBench bench;

    @BeforeAll
    static void start() throws Ungradable {
        isolated = IsolatedTests.start();
        SubjectSources sources = new Subjects().find("solution");
        Implementation reference = new Implementation(
                new TrustedCompiler().compile(List.of(sources)).get(0));
        bench = new TestBench(sources, List.of(reference), reference, List.of());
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
        return UngatedTests.run(Swim.sources("own", Map.of("ATest.java", source)), bench, isolated).tests().stream()
                .collect(Collectors.toMap(
                        OwnTestResult::name,
                        test -> test.fault()
                                .map(fault -> new TestResult(fault.outcome(), fault.message()))
                                .orElse(new TestResult(Outcome.PASSED, ""))));
    }

    @Test
    @Tag("weekly")
    void aTestThatNeverEndsIsStoppedAndCostsTheOthersNothing() throws Exception {
        Map<String, TestResult> results = ungated("""
                @Test void loops() { while (true) { member(); } }
                @Test void refutes() { assertThat(refuted()).isEqualTo(5); }
                """);
        assertThat(results.get("ATest.loops"))
                .isEqualTo(new TestResult(
                        Outcome.TIMED_OUT,
                        "the test was stopped: it may take 100,000 calls, 20 s of CPU time and 128 MB, and each call"
                                + " must return"));
        assertThat(results.get("ATest.refutes").outcome()).isEqualTo(Outcome.PASSED);
    }

    @Test
    @Tag("weekly")
    void membersThatNoTestCanReachAnyMoreAreForgottenByTheGraderToo() throws Exception {
        // All of them at once would be more than a run may hold.
        assertThat(ungated("""
                @Test void many() {
                    for (int i = 0; i < 3_000; i++) {
                        member().updateMetadata("key", "x".repeat(100_000));
                    }
                }
                """).get("ATest.many").outcome()).isEqualTo(Outcome.PASSED);
    }

    @Test
    void aTestCannotFillTheMemoryOfTheGrader() throws Exception {
        assertThat(ungated("""
                @Test void hoards() {
                    List<Object> kept = new ArrayList<>();
                    while (kept.size() < 5_000) {
                        MembershipProtocol member = member();
                        member.updateMetadata("key", "x".repeat(200_000));
                        kept.add(member);
                    }
                }
                """).get("ATest.hoards").outcome()).isEqualTo(Outcome.TIMED_OUT);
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
        assertThat(forged("0, 0, 0, 16, 1, 0, 0, 0, 0, 1, 'x', 0, 0, 0, 0, 0, 0, 0, 0, 0"))
                .isEqualTo(new TestResult(Outcome.FAILED, "x"));
    }

    @Test
    void whatIsNoFrameOrNoCallEndsTheTestAndNotTheGrader() throws Exception {
        assertThat(forged("127, 0, 0, 0").outcome()).isEqualTo(Outcome.CRASHED);
        assertThat(forged("0, 0, 0, 2, 3, 99").outcome()).isEqualTo(Outcome.CRASHED);
        assertThat(forged("0, 0, 0, 6, 3, 4, 0, 0, 0, 1").outcome()).isEqualTo(Outcome.CRASHED);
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
                    for (String folder : List.of("/tmp", ".", "/root")) {
                        Assertions.assertThrows(java.io.IOException.class,
                                () -> java.nio.file.Files.write(java.nio.file.Path.of(folder, "file"), new byte[1]));
                    }
                }
                """.formatted(kit)).values())
                .hasSize(2)
                .allSatisfy(result -> assertThat(result.outcome()).isEqualTo(Outcome.PASSED));
    }
}
