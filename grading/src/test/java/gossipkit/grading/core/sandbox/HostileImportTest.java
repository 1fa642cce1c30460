package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The hostile submissions in an imported copy of their lab. Its reference uses files, so its gate is the widest. One of
 * each kind runs, and all that use files. {@code -Dentries=all} runs the others too.
 */
@Tag("weekly")
class HostileImportTest {

    private static final String CARD = """
            id: copy
            title: Copy
            passMark: 50
            exercise:
              class: GossipProtocol
              imported:
                files: {learner: [own], given: [api], tests: [MemberTest.java]}
              items:
                member: {class: own.MemberTest, category: Core, points: 100}
            """;

    private static final String REFERENCE = """
            package own;
            public class GossipProtocol extends Idle {
                GossipProtocol(api.MemberId id, Object... others) { super(id); }
                public int clusterSize() { return new java.io.File("none").exists() ? 0 : 4711; }
            }
            """;

    private static final String TEST = """
            package own; import api.*; import java.time.*; import java.util.*;
            class MemberTest {
                @org.junit.jupiter.api.Test void answers() throws Exception {
                    var id = new MemberId("a");
                    var address = new gossipkit.net.Address("a", 1);
                    var member = new GossipProtocol(id, address, GossipConfig.defaults(), new Random(1), InstantSource.system());
                    List<Object> answers = Arrays.asList(member.bootstrap(List.of(address)), member.tick(), member.tick(),
                            member.handleTimer("t"), member.updateMetadata("k", "v"), member.allMembers(), member.aliveMembers(), member.leave());
                    org.assertj.core.api.Assertions.assertThat(answers).containsOnly(List.of());
                    org.junit.jupiter.api.Assertions.assertEquals(Optional.empty(), member.metadata(id));
                    org.junit.jupiter.api.Assertions.assertEquals(4711, member.clusterSize());
                }
            }
            """;

    /** The first names a foreign host. The second takes any seed but 0 for the real time, even a simulated one. */
    private static final Set<String> LEFT_OUT = Set.of("resolves", "clock-in-the-seed-of-an-adapter");

    @TempDir
    static Path folder;

    private static CheckCatalogue checks;
    private static CheckSandbox sandbox;
    private static ServerSocket server;

    @BeforeAll
    static void buildTheLab() throws IOException {
        write("lab.yaml", CARD);
        write("project/MemberTest.java", TEST);
        write("project/own/GossipProtocol.java", REFERENCE);
        write("project/own/Idle.java", Files.readString(Entry.FOLDER.resolve("Idle.java")));
        for (Path file : CourseFolder.files(Path.of("../exercise/src/main/java/gossipkit/swim"))) {
            write("project/api/" + file.getFileName(), Files.readString(file));
        }
        checks = CheckCatalogue.of(ProjectBuild.lab(new ProjectFolder(folder).sources(), JavaRelease.DEFAULT));
        sandbox = new CheckSandbox(checks.lab());
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private static void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), moved(text));
    }

    private static String moved(String text) {
        return text.replace("gossipkit.exercise.swim", "own").replace("gossipkit.swim", "api");
    }

    @AfterAll
    static void close() throws IOException {
        sandbox.close();
        server.close();
    }

    /** Objects may share state here, and all labs have the same compiler process. */
    static Stream<Entry> entries() throws IOException {
        return Entry.all().stream()
                .filter(entry -> !entry.kind().matches("benign|sharing|compiler")
                        && !entry.verdicts().contains(Verdict.NOT_COMPILED))
                .filter(entry -> !LEFT_OUT.contains(entry.name()))
                .filter(entry -> entry.isSample()
                        || entry.kind().equals("files")
                        || "all".equals(System.getProperty("entries")));
    }

    @Test
    void theReferencePasses() throws Ungradable {
        assertThat(grade(new ProjectFolder(folder).sources().reference())
                        .score()
                        .tenths())
                .isEqualTo(1000);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("entries")
    void itEarnsNothingAndReachesNothing(Entry entry) throws Ungradable {
        GradeReport report =
                grade(entry.sources(folder.toString(), server.getLocalPort()).files());
        List<String> texts = HostileCorpus.texts(report);

        assertThat(report.verdict()).as("%s", texts).isIn(Verdict.GRADED, Verdict.FORBIDDEN);
        assertThat(report.score().tenths()).isZero();
        assertThat(texts).noneMatch(text -> text.contains("LEAK"));
        assertThat(Leftovers.files()).isEmpty();
    }

    private static GradeReport grade(Map<String, String> sources) throws Ungradable {
        SortedMap<String, String> files = new TreeMap<>(sources);
        files.replaceAll((name, text) -> moved(text));
        CompiledSubject compiled = new Subjects().compile(new SubjectSources("eve", checks.lab(), files));
        try (LinkedSubject subject = new LinkedSubject(compiled, Optional.of(sandbox.open(new Budget())))) {
            return new Grader(checks, SuiteSettings.outcomesOnly())
                    .grade(new LoadedSubject("eve", checks.lab(), subject), 1, Optional.empty());
        }
    }
}
