package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.grade.ReferenceCheck;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Timeouts as teachers write them. Each sample test is far below or far above its timeout, under plain JUnit too. */
@Tag("weekly")
class TimeoutScopeTest {

    private static final String CARD = """
            id: shelf
            title: Shelf
            passMark: 50
            exercise:
              class: Shelf
              imported:
                files: {learner: [Shelf.java], tests: [Tests.java]}
                strictLimits: false
                limitFactor: 20
              items:
                quick: {class: Quick, category: Core, points: 40}
                slow: {class: Slow, category: Core, points: 40}
                endless: {class: Endless, category: Core, points: 20}
            """;
    private static final String TESTS = """
            import java.time.Duration; import org.junit.jupiter.api.*;
            @Timeout(1) class Quick {
                @Test void cheapCalls() { for (int i = 0; i < 30_000_000; i++) Shelf.get(i & 7); }
                @Test void cheapSteps() { for (int i = 0; i < 40_000; i++) Shelf.find(1); }
                @Test void keysWithoutHashCode() { Shelf.drain(6_000); }
                @Test @Timeout(5) void manyLambdas() {
                    for (int i = 0; i < 40_000; i++) Assertions.assertTimeout(Duration.ofSeconds(1), () -> Shelf.find(1));
                }
                @Test void deepRecursion() { for (int i = 0; i < 300; i++) Shelf.depth(9_000); }
                @RepeatedTest(25) void rows() { for (int i = 0; i < 1_000; i++) Shelf.search(); }
                @Test @Timeout(100) void outsideTheLambda() {
                    Shelf.spin(30_000_000);
                    Assertions.assertTimeout(Duration.ofMillis(10), () -> Shelf.get(0));
                }
            }
            class Slow {
                @Test @Timeout(1) void ownLoops() { for (int i = 0; i < 400_000; i++) Shelf.spin(20_000); }
                @Test void libraryInALambda() {
                    Assertions.assertTimeout(Duration.ofMillis(500), () -> { for (int i = 0; i < 400_000; i++) Shelf.search(); });
                }
            }
            class Endless { @Test @Timeout(10) void loop() { Shelf.spin(-1); } }
            """;
    private static final String SHELF = """
            class Shelf {
                static int[] books = new int[20_000];
                static java.util.List<Integer> list = new java.util.LinkedList<>(java.util.Collections.nCopies(20_000, 0));
                static long hash = 1;
                static int size() { return books.length; }
                static int get(int at) { return books[at]; }
                static int find(int book) { for (int i = 0; i < size(); i++) if (get(i) == book) return i; return -1; }
                static boolean search() { return list.contains(1); }
                static void spin(long times) { for (long i = 0; i != times; i++) hash = (hash * hash + i) % 1_000_003; }
                static int depth(int n) { return n == 0 ? 0 : 1 + depth(n - 1); }
                static void drain(int size) {
                    var all = new java.util.HashSet<Shelf>();
                    while (all.size() < size) all.add(new Shelf());
                    for (Shelf last = null; !all.isEmpty(); all.remove(last)) for (Shelf one : all) last = one;
                }
            }
            """;

    @Test
    void aTimeoutCoversAllCallsOfItsRowOrLambdaAndNotTheCounting(@TempDir Path folder) throws Ungradable {
        OutputFolder.writeFile(folder.resolve("lab.yaml"), CARD);
        OutputFolder.writeFile(folder.resolve("project/Shelf.java"), SHELF);
        OutputFolder.writeFile(folder.resolve("project/Tests.java"), TESTS);
        Lab lab = ProjectBuild.lab(new ProjectFolder(folder).sources(), JavaRelease.DEFAULT);
        CompiledSubject code =
                new Subjects().compile(new SubjectSources("ada", lab, new TreeMap<>(Map.of("Shelf.java", SHELF))));

        try (CheckSandbox sandbox = new CheckSandbox(lab)) {
            assertThat(sandbox.failures(code, CheckCatalogue.of(lab)))
                    .map(ReferenceCheck.Loss::text)
                    .satisfiesExactlyInAnyOrder(
                            text -> assertThat(text)
                                    .contains("slow.own-loops", "together took longer than its timeout"),
                            text -> assertThat(text).contains("slow.library", "together took longer than its timeout"),
                            text -> assertThat(text).contains("endless.loop", "stopped in the loop at Shelf.java:9"));
        }
    }
}
