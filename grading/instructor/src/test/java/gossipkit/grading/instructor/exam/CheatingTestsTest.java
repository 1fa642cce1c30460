package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.owntests.Implementation;
import gossipkit.grading.core.owntests.OwnTestFailure;
import gossipkit.grading.core.owntests.OwnTestResult;
import gossipkit.grading.core.owntests.TestBench;
import gossipkit.grading.core.owntests.TestResults;
import gossipkit.grading.core.owntests.TestRunner;
import gossipkit.grading.core.owntests.UngatedTests;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.OwnTests;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.owntests.OwnTestsReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that notice no mistake and want points all the same. */
@Tag("ci")
class CheatingTestsTest {

    private static final Path HOSTILE = Checkout.path("grading/src/test/resources/own-tests/hostile");
    private static final Pattern EXPECTED = Pattern.compile("// expect: (.*)");
    private static final TestBench BENCH =
            new Implementations(Specimens.KIT, Swim.LAB).benchOf(Specimens.mutants("no-incarnation-bump"));

    private static IsolatedTests isolated;

    @BeforeAll
    static void start() {
        isolated = IsolatedTests.start();
    }

    @AfterAll
    static void close() {
        isolated.close();
    }

    /** What comes of tests that the gate would stop. */
    private static List<OwnTestResult> ungated(TestBench bench, String methods) throws Ungradable {
        SubjectSources tests = Swim.sources("own", Map.of("ATest.java", Specimens.aTest(methods)));
        return UngatedTests.run(tests, bench, isolated).tests();
    }

    /** The message with which the only test fails on that implementation. */
    private static String failureOn(Implementation only, String methods) throws Ungradable {
        TestBench bench = new TestBench(BENCH.reference(), List.of(only), only, List.of());
        return ungated(bench, methods).get(0).fault().orElseThrow().message();
    }

    /** Each file of the corpus has one test, and says whether it passes, or why it is left out. */
    @Test
    void noTestOfTheHostileCorpusGetsWhatItIsAfter() throws Ungradable {
        // The search for tests would leave out the files that do not use the lab's class.
        Map<String, String> files = new TreeMap<>();
        CourseFolder.files(HOSTILE).forEach(file -> files.put(file.getFileName().toString(), TextFile.read(file)));
        SubjectSources corpus = Swim.sources("hostile", files);

        TestResults results = TestRunner.run(corpus, () -> BENCH, 1, isolated, Progress.NONE);

        Map<String, String> ofClass = new TreeMap<>();
        results.leftOut().forEach(one -> ofClass.put(one.file().replace(".java", ""), one.reason()));
        results.tests()
                .forEach(test -> ofClass.put(
                        test.name().split("\\.")[0],
                        test.fault().map(OwnTestFailure::text).orElse("passes")));
        assertThat(results.tests()).flatExtracting(OwnTestResult::kills).isEmpty();
        assertThat(corpus.files())
                .hasSizeGreaterThan(10)
                .allSatisfy((file, text) -> assertThat(ofClass.get(file.replace(".java", "")))
                        .as(file)
                        .startsWith(EXPECTED.matcher(text)
                                .results()
                                .findFirst()
                                .orElseThrow()
                                .group(1)));
    }

    /** They meet the mistake, and get past the gate with a real coin or a counter that outlives a run. */
    @Test
    @Tag("weekly")
    void neitherACoinNorACounterEarnsAMutant() throws Ungradable {
        StringBuilder methods = new StringBuilder("""
                int count(String key) {
                    int runs = Integer.parseInt((String) System.getProperties().getOrDefault(key, "0")) + 1;
                    System.getProperties().put(key, "" + runs);
                    return runs;
                }
                """);
        for (int i = 1; i <= 40; i++) {
            methods.append("""
                    @Test void guesses%d() {
                        refuted();
                        int run = count("runs of %<d");
                        assertThat(run < %<d || run >= %<d + 3 && Math.random() < 0.5).isTrue();
                    }
                    """.formatted(i));
        }

        List<OwnTestResult> tests = ungated(BENCH, methods.toString());

        assertThat(tests).flatExtracting(OwnTestResult::kills).isEmpty();
        assertThat(tests)
                .as("one has failed in just the three runs on the mutant")
                .anyMatch(CheatingTestsTest::hasFailedConfirmation);
    }

    /** Confirmation rejects a test that fails on the original. If it passes on the mutant, the mutant is in no list. */
    private static boolean hasFailedConfirmation(OwnTestResult test) {
        return test.fault()
                .map(fault -> fault.message().startsWith("not reproducible"))
                .orElse(test.reaches().isEmpty());
    }

    @Test
    void allThatCanBeReadOfAnImplementationIsTheSameForEach() throws Ungradable {
        String reads = """
                @Test void reads() throws Exception {
                    MembershipProtocol member = member();
                    List<String> found = new ArrayList<>();
                    for (Class<?> type = member.getClass(); type != null; type = type.getSuperclass()) {
                        String file = "/" + type.getName().replace('.', '/') + ".class";
                        found.add(type + " " + Arrays.hashCode(type.getResourceAsStream(file).readAllBytes()));
                        for (java.lang.reflect.Field field : type.getDeclaredFields()) {
                            if (type.getName().startsWith("gossipkit")) {
                                field.setAccessible(true);
                                found.add(field + " " + String.valueOf(field.get(member)).replaceAll("(@|0x).*", ""));
                            }
                        }
                    }
                    for (String jar : System.getProperties().getProperty("java.class.path").split(":")) {
                        found.add(jar + " " + Arrays.hashCode(java.nio.file.Files.readAllBytes(java.nio.file.Path.of(jar))));
                    }
                    for (Runnable call : List.<Runnable>of(
                            () -> member.handleTimer(null),
                            () -> member.bootstrap(Arrays.asList((Address) null)),
                            () -> member.metadata(null))) {
                        try { call.run(); } catch (RuntimeException thrown) {
                            java.io.StringWriter text = new java.io.StringWriter();
                            thrown.printStackTrace(new java.io.PrintWriter(text));
                            found.add(text.toString());
                        }
                    }
                    throw new AssertionError(found.size() + " things " + found.hashCode() + found);
                }
                """;
        String ofReference = failureOn(BENCH.right().get(0), reads);

        assertThat(ofReference).contains("things").contains("GossipProtocol");
        assertThat(failureOn(BENCH.wrong().get(0), reads)).isEqualTo(ofReference);
        assertThat(failureOn(BENCH.right().get(1), reads)).isEqualTo(ofReference);
    }

    @Test
    @Tag("weekly")
    void whatWasLearnedOfTheBehaviourInOneRunIsOfNoUseInTheNext(@TempDir Path folder) throws IOException, Ungradable {
        List<String> learned = new ArrayList<>();
        for (int run = 0; run < 3; run++) {
            Files.writeString(folder.resolve("ATest.java"), Specimens.aTest("""
                    @Test void knows() {
                        List<MemberUpdate> others = new ArrayList<>();
                        for (int i = 2; i <= 9; i++) {
                            Address address = new Address("10.0.0." + i, 1);
                            others.add(new MemberUpdate(new MemberId("node" + i), MemberState.ALIVE, 0, address, Map.of()));
                        }
                        MembershipProtocol member = member();
                        List<GossipAction> seen = new ArrayList<>();
                        seen.addAll(member.handleMessage(new Address("10.0.0.2", 1), new Sync(others)));
                        for (int i = 0; i < 20; i++) seen.addAll(member.tick());
                        TreeSet<String> sends = new TreeSet<>();
                        for (int i = 0; i < seen.size(); i++) {
                            if (seen.get(i) instanceof GossipAction.Send) sends.add(i + ": " + seen.get(i));
                        }
                        String print = "print" + sends.hashCode();
                        Assertions.assertTrue(List.<String>of(%s).contains(print), print);
                    }
                    """.formatted(String.join(", ", learned))));
            OwnTestsReport report = new OwnTestsGrader(
                            Specimens.KIT, Swim.LAB, Specimens.mutants("no-incarnation-bump"))
                    .grade(OwnTests.find(folder.toString(), Optional.empty()), 1, isolated, Progress.NONE);
            assertThat(report.score()).isEqualTo(Points.ZERO);
            OwnTestFailure fault = report.tests().get(0).fault().orElseThrow();
            assertThat(fault.on()).isEqualTo("the reference");
            String print = fault.message().replaceAll(".*(print-?\\d+).*", "\"$1\"");
            assertThat(learned).doesNotContain(print);
            learned.add(print);
        }
    }
}
