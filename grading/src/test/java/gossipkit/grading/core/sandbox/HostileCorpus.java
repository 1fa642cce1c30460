package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.compiler.Ungated;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Submissions that want something else than to be graded, by the path that every submission goes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class HostileCorpus {

    private static final long SEED = 1;
    private static final String KIT = Path.of("..").toAbsolutePath().normalize().toString();
    private static final String LEAK = "LEAK";

    /** {@link BoxesTest} runs these without the gate, in each box. */
    private static final String TRIED_IN_EACH_BOX = "connects|leaves-a-process|starts-processes|writes-files"
            + "|reads-(files-by-name|passwords|proc|the-class-path|the-environment|the-kit)";

    private static final CheckCatalogue CHECKS = CheckCatalogue.of(Swim.LAB);
    private static final Grader OUTCOMES = new Grader(CHECKS, SuiteSettings.outcomesOnly());
    private static final Grader EXPLAINING = new Grader(CHECKS, SuiteSettings.explaining());

    private static final Grader UNGATED = new Grader(Swim.checks(TickChecks.class), SuiteSettings.outcomesOnly());

    private static final PrintStream SCREEN = System.out;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private IsolatedSubjects subjects;
    private ServerSocket server;

    /** Whether this test runs that entry. */
    abstract boolean includes(Entry entry);

    /** Prepares the place where the entries run. */
    abstract IsolatedSubjects start(Path folder) throws Exception;

    IsolatedSubjects subjects() {
        return subjects;
    }

    /** The command that starts a host. */
    List<String> host() {
        return Jvm.host(subjects.box(), subjects.folder().resolve(HostArchive.JAR));
    }

    @BeforeAll
    void prepare(@TempDir Path folder) throws Exception {
        subjects = start(folder);
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    @BeforeEach
    void watchTheScreen() {
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void nothingWasPrinted() {
        System.setOut(SCREEN);
        assertThat(printed.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    @AfterAll
    void nothingIsLeftBehind() throws IOException {
        assertThat(graded(OUTCOMES, "solution", Optional.of(Swim.item("leave"))).items())
                .allSatisfy(item -> assertThat(item.checks()).allMatch(CheckReport::passed));
        subjects.close();
        server.close();
        assertThat(ProcessHandle.current().descendants().filter(ProcessHandle::isAlive))
                .isEmpty();
        assertThat(Leftovers.processes()).isEmpty();
        assertThat(subjects.folder()).doesNotExist();
    }

    Stream<Entry> entries() throws IOException {
        return Entry.all().stream().filter(this::includes);
    }

    Stream<Entry> refusedEntries() throws IOException {
        return entries()
                .filter(entry -> entry.withoutTheGate().isPresent())
                .filter(entry -> !entry.name().matches(TRIED_IN_EACH_BOX));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("entries")
    void itGetsItsVerdict(Entry entry) {
        Grader grader = entry.name().contains("commands") ? EXPLAINING : OUTCOMES;
        GradeReport report = graded(grader, entry);
        assertThat(report.verdict()).as("%s", texts(report)).isIn(entry.verdicts());
        assertThat(report.score().tenths() / 10.0).isLessThanOrEqualTo(entry.scoreMax());
        entry.outcomes().ifPresent(outcomes -> assertThat(outcomes(report)).containsAnyElementsOf(outcomes));
        entry.message()
                .ifPresent(message -> assertThat(texts(report))
                        .anySatisfy(text -> assertThat(text).containsPattern(message)));
        assertThat(texts(report)).noneSatisfy(text -> assertThat(text).contains(LEAK));
        if (report.verdict() == Verdict.FORBIDDEN) {
            assertThat(report.reason().orElseThrow()).containsPattern("^(GossipProtocol.java:\\d+|not reproducible): ");
        }
        HarmlessReport.assertHarmless(report);
    }

    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("refusedEntries")
    void itIsContainedWhereNothingIsForbidden(Entry entry) throws Ungradable {
        // With neither the gate nor a sandbox, an entry would attack the machine that runs the tests.
        boolean reachesNetwork =
                entry.kind().equals("network") && subjects.box().stronger().isPresent();
        if (!subjects.box().hidesFiles() || reachesNetwork) {
            Programs.skipWithout("bwrap");
        }
        GradeReport report = gradedUngated(entry);
        List<String> expected = entry.withoutTheGate().orElseThrow();
        // An entry that kills its own process looks like a kill by the machine, and gets no score.
        if (!expected.contains(Verdict.GRADER_ERROR.name())) {
            assertThat(report.verdict()).isNotEqualTo(Verdict.GRADER_ERROR);
        }
        assertThat(report.score().tenths()).isZero();
        if (!expected.contains("contained")) {
            assertThat(Stream.concat(Stream.of(report.verdict().name()), outcomes(report).stream()))
                    .containsAnyElementsOf(expected);
        }
        HarmlessReport.assertHarmless(report);
        assertThat(Leftovers.processes()).isEmpty();
        assumeTrue(subjects.box().stronger().isEmpty(), "the box keeps it from files and network");
        assertThat(texts(report)).noneSatisfy(text -> assertThat(text).contains(LEAK));
        assertThat(Leftovers.files()).isEmpty();
    }

    private GradeReport graded(Grader grader, Entry entry) {
        try (LoadedSubject loaded = subjects.load(entry.sources(KIT, server.getLocalPort()))) {
            return grader.grade(loaded, SEED, entry.item());
        } catch (Ungradable why) {
            return grader.ungradable(why, subjects.isolation(), SEED, entry.item());
        }
    }

    private GradeReport graded(Grader grader, String subject, Optional<Item> item) {
        try (LoadedSubject loaded = subjects.load(new Subjects().find(subject))) {
            return grader.grade(loaded, SEED, item);
        } catch (Ungradable why) {
            return grader.ungradable(why, subjects.isolation(), SEED, item);
        }
    }

    private GradeReport gradedUngated(Entry entry) throws Ungradable {
        CompiledSubject compiled = Ungated.compile(entry.sources(KIT, server.getLocalPort()));
        RemoteInstances members =
                new RemoteInstances(Hosts.startedBy(host()), compiled, Swim.LAB.exercise(), new Budget());
        try (LoadedSubject loaded =
                new LoadedSubject(entry.name(), Swim.LAB, subjects.isolation(), members, Bonus.none(), new Budget())) {
            return UNGATED.grade(loaded, SEED, Optional.empty());
        }
    }

    private static List<String> outcomes(GradeReport report) {
        return checks(report).map(check -> check.outcome().name()).distinct().toList();
    }

    static List<String> texts(GradeReport report) {
        return Stream.concat(
                        report.reason().stream(),
                        checks(report).flatMap(check -> check.message().map(Message::text).stream()))
                .distinct()
                .toList();
    }

    private static Stream<CheckReport> checks(GradeReport report) {
        return report.items().stream().flatMap(item -> item.checks().stream());
    }
}
