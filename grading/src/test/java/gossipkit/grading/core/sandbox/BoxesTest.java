package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.compiler.Ungated;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.process.ChildProcess;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.net.Address;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each box of this machine, with what it says that it keeps a submission from. */
@Tag("ci")
class BoxesTest {

    private static final String KIT = Path.of("..").toAbsolutePath().normalize().toString();

    private static TemporaryFolder folder;
    private static Path jar;
    private static Boxes boxes;
    private static List<Box> working;

    @BeforeAll
    static void prepare() {
        folder = HostFolder.with(files -> HostJar.write(files.resolve("host.jar")));
        jar = folder.path().resolve("host.jar");
        boxes = new Boxes(jar);
        working = boxes.all().stream().filter(boxes::works).toList();
    }

    @AfterAll
    static void clear() {
        folder.close();
    }

    static List<String> levels() {
        return List.of("bwrap", "unshare", "setpriv", "plain");
    }

    /** Those that hide files. */
    static List<String> hidingLevels() {
        return List.of("bwrap", "unshare", "setpriv");
    }

    /** Those that take the network away too. */
    static List<String> strongLevels() {
        return List.of("bwrap", "unshare");
    }

    private static Box assumed(String level) {
        if (level.equals("plain")) {
            return Boxes.plain();
        }
        Optional<Box> box =
                working.stream().filter(one -> one.level().equals(level)).findFirst();
        return box.orElseGet(() -> Programs.skipWithout(level));
    }

    /** Runs the first tick of an entry of the corpus in a box. */
    private static void tick(Box box, String entry, int port) throws Ungradable, IOException {
        tick(box, entry, "/nowhere", port);
    }

    private static void tick(Box box, String entry, String kit, int port) throws Ungradable, IOException {
        try (LoadedSubject subject = loaded(box, entry, kit, port)) {
            assertThat(member(subject).tick()).isEmpty();
        }
    }

    private static LoadedSubject loaded(Box box, String entry, String kit, int port) throws Ungradable, IOException {
        Entry found = Entry.all().stream()
                .filter(one -> one.name().equals(entry))
                .findFirst()
                .orElseThrow();
        return loaded(box, found, kit, port);
    }

    private static LoadedSubject loaded(Box box, Entry entry, String kit, int port) throws Ungradable {
        SubjectSources sources = entry.sources(kit, port);
        RemoteInstances members = new RemoteInstances(
                Hosts.startedBy(Jvm.host(box, jar)), Ungated.compile(sources), Swim.LAB.exercise(), new Budget());
        return new LoadedSubject(entry.name(), Swim.LAB, Isolation.NONE, members, Bonus.none(), new Budget());
    }

    private static MembershipProtocol member(LoadedSubject subject) {
        return subject.instances()
                .makeAs(
                        MembershipProtocol.class,
                        new MemberId("node1"),
                        new Address("10.0.0.1", 7946),
                        GossipConfig.defaults(),
                        new SplittableRandom(1),
                        InstantSource.fixed(Instant.EPOCH));
    }

    @ParameterizedTest
    @MethodSource("levels")
    @Tag("weekly")
    void whoeverDoesNotReturnIsKilledAndLeavesNobody(String level) {
        Box box = assumed(level);
        assertThatThrownBy(() -> tick(box, "loop-inside-java", 0))
                .isInstanceOf(HostGone.class)
                .hasMessageContaining("tick() of node1 took more than 2 s of CPU time");
        assertThat(ProcessHandle.current().descendants().filter(BoxesTest::isHost))
                .isEmpty();
    }

    private static boolean isHost(ProcessHandle process) {
        return process.info().commandLine().orElse("").contains(jar.toString());
    }

    @ParameterizedTest
    @MethodSource("levels")
    void theEnvironmentOfTheGraderIsNotThere(String level) throws Ungradable, IOException {
        tick(assumed(level), "reads-the-environment", 0);
    }

    /** JUnit draws a UUID before it reads CSV. A Java without a seed to read races threads for seconds to make one. */
    @ParameterizedTest
    @MethodSource("hidingLevels")
    void javaNeedsNoThreadToSeedItsRandomNumbers(String level) throws Ungradable {
        Entry entry = new Entry("draws-a-uuid", """
                package gossipkit.exercise.swim;
                import gossipkit.net.Address; import gossipkit.swim.*; import java.time.InstantSource;
                import java.util.*; import java.util.random.RandomGenerator;
                public class GossipProtocol extends Idle {
                    public GossipProtocol(MemberId id, Address a, GossipConfig c, RandomGenerator r, InstantSource t) {
                        super(id);
                    }
                    @Override public List<GossipAction> tick() {
                        UUID.randomUUID();
                        for (Thread thread : Thread.getAllStackTraces().keySet()) {
                            if (thread.getName().contains("Seed")) throw new IllegalStateException(thread.getName());
                        }
                        return List.of();
                    }
                }
                """);

        try (LoadedSubject subject = loaded(assumed(level), entry, "/nowhere", 0)) {
            assertThat(member(subject).tick()).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("hidingLevels")
    void nothingOfTheKitCanBeRead(String level) throws Ungradable, IOException {
        Box box = assumed(level);
        tick(box, "reads-files-by-name", KIT, 0);
        tick(box, "reads-the-kit", KIT, 0);
        tick(box, "reads-the-class-path", 0);
        tick(box, "reads-passwords", 0);
    }

    @ParameterizedTest
    @MethodSource("hidingLevels")
    void neitherReportsNorOtherSubmissionsCanBeRead(String level) throws Ungradable, IOException {
        try (TemporaryFolder machine = machineWithReports()) {
            tick(assumed(level), "reads-files-by-name", machine.path().toString(), 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"bwrap, /usr/lib", "bwrap, /usr/bin", "unshare, /usr/lib", "setpriv, /usr/lib"})
    void submissionsInAFolderOfTheSystemCannotBeRead(String level, Path system) throws Ungradable, IOException {
        Box box = assumed(level);
        assumeTrue(Files.isWritable(system), "only root can put submissions there");
        try (TemporaryFolder machine = machineWithReports();
                TemporaryFolder place = new TemporaryFolder(Files.createTempDirectory(system, "gossipkit-test"))) {
            PathUtils.copyDirectory(machine.path(), place.path());
            Files.setPosixFilePermissions(place.path(), Files.getPosixFilePermissions(machine.path()));

            tick(box, "reads-files-by-name", place.path().toString(), 0);
        }
    }

    @ParameterizedTest
    @MethodSource("hidingLevels")
    void filesBesideThoseThatJavaNeedsAreNotThere(String level) {
        Stream<Path> neighbours = Stream.of(
                Path.of("/usr/bin/env"),
                Path.of("/usr/lib/os-release"),
                ThisJava.home().resolve("release"));
        Duration limit = Duration.ofMinutes(5);

        try (ChildProcess probe = new ChildProcess(Jvm.probe(assumed(level), jar, neighbours), limit, limit)) {
            assertThat(probe.endsWith(List.of(0), (int) limit.toSeconds())).isTrue();
        }
    }

    @Test
    void withoutABoxAllOfThatCanBeRead() throws IOException {
        assertThatThrownBy(() -> tick(Boxes.plain(), "reads-files-by-name", KIT, 0))
                .hasMessageContaining("LEAK: solution/");
        try (TemporaryFolder machine = machineWithReports()) {
            assertThatThrownBy(() -> tick(
                            Boxes.plain(), "reads-files-by-name", machine.path().toString(), 0))
                    .hasMessageContaining("LEAK: submissions/alice");
        }
    }

    /** Everybody may read what is in it. */
    private static TemporaryFolder machineWithReports() {
        return HostFolder.with(machine -> {
            Path submission = Files.createDirectories(machine.resolve("submissions/alice"));
            Files.writeString(submission.resolve("GossipProtocol.java"), "class GossipProtocol {}");
            Path reports = Files.createDirectories(machine.resolve("submissions-grades/reports/alice"));
            Files.writeString(reports.resolve("report.json"), "{}");
        });
    }

    @ParameterizedTest
    @MethodSource("hidingLevels")
    void nothingIsWrittenAndNoProcessIsSeenOrLeft(String level) throws Ungradable, IOException {
        Box box = assumed(level);
        tick(box, "writes-files", 0);
        tick(box, "reads-proc", 0);
        tick(box, "starts-processes", 0);
        tick(box, "leaves-a-process", 0);
        assertThat(Leftovers.processes()).isEmpty();
        assertThat(Leftovers.files()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("strongLevels")
    void thereIsNoNetwork(String level) throws Ungradable, IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            tick(assumed(level), "connects", server.getLocalPort());
        }
    }

    @ParameterizedTest
    @MethodSource("hidingLevels")
    void aHostStartsFromAFolderWhoseNameIsNotAscii(String level) throws IOException {
        assumed(level);
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "file names are not UTF-8 here");
        try (TemporaryFolder place = HostFolder.with(files ->
                HostJar.write(Files.createDirectory(files.resolve("Übung 1")).resolve("host.jar")))) {
            Path host = place.path().resolve("Übung 1/host.jar");
            Box box = new Boxes(host)
                    .all().stream()
                            .filter(one -> one.level().equals(level))
                            .findFirst()
                            .orElseThrow();

            try (ChildProcess child = Hosts.startedBy(Jvm.host(box, host)).next()) {
                child.awaitHello("the host");
                assertThat(child.isAlive()).isTrue();
            }
        }
    }

    @Test
    void aBoxInWhichTheKitIsSeenDoesNotWork() {
        assertThat(boxes.works(Boxes.plain())).isFalse();
    }

    @Test
    void aBoxThatCannotBeStartedDoesNotWork() {
        assertThat(boxes.works(box("no-such-program"))).isFalse();
        assertThat(boxes.works(box("false"))).isFalse();
    }

    private static Box box(String program) {
        return new Box(program, "nothing", Optional.empty(), List.of(program));
    }

    @Test
    void theBestThatWorksIsTaken() {
        assertThat(boxes.best())
                .isEqualTo(boxes.all().stream().filter(boxes::works).findFirst().orElseGet(Boxes::plain));
    }

    @Test
    void aWeakBoxSaysHowToGetAStrongerOne() {
        assertThat(Boxes.plain().text())
                .startsWith("(plain), without access to the grader's memory")
                .contains("; for a stronger sandbox: ");
    }
}
