package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.sandbox.TestResult;
import gossipkit.grading.core.sandbox.TestRound;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.OwnTests;
import gossipkit.grading.core.submission.Ungated;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that notice no mistake and want points all the same. */
@Tag("exhaustive")
class CheatingTestsTest {

    private static final List<Implementation> RIGHT = new Implementations(Specimens.KIT, Swim.LAB).right();
    private static final Implementation REFERENCE = RIGHT.get(0);
    private static final Implementation MUTANT = new Implementations(Specimens.KIT, Swim.LAB)
            .of(Specimens.mutants("no-incarnation-bump").get(0));

    private static IsolatedTests isolated;

    @BeforeAll
    static void start() {
        isolated = IsolatedTests.start();
    }

    @AfterAll
    static void close() {
        isolated.close();
    }

    /** What comes of tests that the kit would refuse, on one implementation. */
    private static Map<String, TestResult> ungated(Implementation implementation, String methods) throws Ungradable {
        CompiledTests tests = Ungated.compileTests(Swim.sources("own", Map.of("ATest.java", Specimens.aTest(methods))));
        return isolated.run(
                        tests, implementation.compiled(), isolated.names(tests), new TestRound(1, List.of(1L), false))
                .get(0);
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
                    for (String jar : System.getProperty("java.class.path").split(":")) {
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
        TestResult ofReference = ungated(REFERENCE, reads).get("ATest.reads");
        assertThat(ofReference.message()).contains("things").contains("GossipProtocol");
        assertThat(ungated(MUTANT, reads).get("ATest.reads")).isEqualTo(ofReference);
        assertThat(ungated(RIGHT.get(1), reads).get("ATest.reads")).isEqualTo(ofReference);
    }

    @Test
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
            Fault fault = report.tests().get(0).fault().orElseThrow();
            assertThat(fault.on()).isEqualTo("the reference");
            String print = fault.message().replaceAll(".*(print-?\\d+).*", "\"$1\"");
            assertThat(learned).doesNotContain(print);
            learned.add(print);
        }
    }
}
