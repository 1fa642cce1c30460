package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.diagram.RecordedCall;
import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.Replay;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A report of an imported lab shows what the failing test has called. */
@Tag("ci")
class ShownCallsTest {
    private static final String CARD = """
            id: shelf
            title: Shelf
            passMark: 50
            exercise:
              class: Shelf
              imported:
                files: {learner: [Shelf.java], tests: [ShelfTest.java]}
                hidden: ['shop.ShelfTest#secret']
              items:
                shelf: {class: shop.ShelfTest, category: Core, points: 100}
            """;
    private static final String SHELF = """
            package shop; import java.util.*; class Shelf {
                enum Size { S, M, L }
                record Box(String label, Set<Size> sizes) {}
                private long weight;
                private final Shelf self = this;
                Shelf(int room) { if (room < 0) throw new IllegalArgumentException(); }
                long put(long grams) { return weight += net(grams); }
                static long net(long grams) { return grams; }
                static void sort(int[] all) { Arrays.sort(all); }
                Box pack(String label) { return new Box(label.strip(), Set.of(Size.values())); }
                Shelf same() { return self; }
                List<Long> view() { return Collections.unmodifiableList(new AbstractList<Long>() {
                    public int size() { weight++; return 1; }
                    public Long get(int i) { return weight; } }); }
                public String toString() { while (true) weight++; }
            }
            """;
    private static final String TEST = """
            package shop; import org.junit.jupiter.api.*; import static org.junit.jupiter.api.Assertions.*;
            import org.junit.jupiter.params.ParameterizedTest; import org.junit.jupiter.params.provider.ValueSource;
            class ShelfTest {
                Shelf shelf = new Shelf(3);
                @Test void secret() {
                    assertEquals(4711, shelf.put(4711));
                }
                @Test void values() {
                    assertThrows(IllegalArgumentException.class, () -> new Shelf(-1));
                    assertThrows(NullPointerException.class, () -> shelf.pack(null));
                    java.util.List.of("a\\n").forEach(shelf::pack);
                    Shelf.sort(new int[] {2, 1});
                    shelf.view();
                    // A comment; with signs (
                    assertEquals(
                        20,
                        shelf.same().put(20));
                }
                @Timeout(value = 1, unit = java.util.concurrent.TimeUnit.MILLISECONDS) @ParameterizedTest @ValueSource(ints = {1, 30, 40, 2}) void rows(int grams) {
                    assertEquals(grams, shelf.put(grams));
                }
                @Test void many() {
                    for (int i = 0; i < 30_000; i++) shelf.put(0);
                    assertEquals(50, shelf.put(50));
                }
                @net.jqwik.api.Property void any(@net.jqwik.api.ForAll @net.jqwik.api.constraints.IntRange(max = 19) int grams) {
                    assertEquals(grams, Shelf.net(grams));
                }
                @Test void text() {
                    assertEquals("top\\n" + " ".repeat(10) + "x", "top\\n" + " ".repeat((int) Shelf.net(10)) + "x");
                }
            }
            """;
    private static final String WRONG = "return Math.min(grams, 9);";

    private static CheckCatalogue checks;
    private static CheckSandbox sandbox;
    private static List<CheckReport> reports;

    @BeforeAll
    static void gradeAWrongSubmission(@TempDir Path folder) throws Ungradable {
        OutputFolder.writeFile(folder.resolve("lab.yaml"), CARD);
        OutputFolder.writeFile(folder.resolve("project/Shelf.java"), SHELF);
        OutputFolder.writeFile(folder.resolve("project/ShelfTest.java"), TEST);
        checks = CheckCatalogue.of(ProjectBuild.lab(new ProjectFolder(folder).sources(), JavaRelease.DEFAULT));
        sandbox = new CheckSandbox(checks.lab());
        reports = grade(WRONG, false);
    }

    @AfterAll
    static void close() {
        sandbox.close();
    }

    private static LoadedSubject load(String net, boolean boxed) throws Ungradable {
        SubjectSources sources = new SubjectSources(
                "ada", checks.lab(), new TreeMap<>(Map.of("Shelf.java", SHELF.replace("return grams;", net))));
        Optional<LinkedSubject.Sandbox> place = boxed ? Optional.of(sandbox.open(new Budget())) : Optional.empty();
        return new LoadedSubject("ada", checks.lab(), new LinkedSubject(new Subjects().compile(sources), place));
    }

    private static List<CheckReport> grade(String net, boolean boxed) throws Ungradable {
        try (LoadedSubject subject = load(net, boxed)) {
            return new Grader(checks, SuiteSettings.explaining())
                    .grade(subject, 1, Optional.empty())
                    .items()
                    .get(0)
                    .checks();
        }
    }

    private static CheckReport find(List<CheckReport> all, String test) {
        return all.stream()
                .filter(check -> check.id().equals("shelf." + test))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> calls(CheckReport check) {
        return check.diagram().orElseThrow().rows().stream()
                .map(row -> row.at() + " " + row.text())
                .toList();
    }

    private static Optional<String> statement(String test) {
        return find(reports, test).message().orElseThrow().failure().statement();
    }

    @Test
    void valuesAreShownWithoutRunningTheSubmission() {
        List<String> calls = calls(find(reports, "values"));

        assertThat(calls)
                .hasSize(8)
                .startsWith(
                        "1 new Shelf(3) -> Shelf#1",
                        "2 new Shelf(-1) threw IllegalArgumentException",
                        "3 Shelf#1.pack(null) threw NullPointerException",
                        "4 Shelf#1.pack(\"a\\n\") -> Box{label=\"a\", sizes=[L, M, S]}",
                        "5 Shelf.sort([2, 1]); argument 1 is now [1, 2]")
                .endsWith("8 Shelf#1.put(20) -> 9");
        assertThat(calls.get(6)).startsWith("7 Shelf#1.same() -> Shelf#1{weight=0, self=Shelf{");
    }

    @Test
    void aStatementIsQuotedWithAllItsLines() {
        assertThat(statement("values")).contains("assertEquals(\n    20,\n    shelf.same().put(20));");
    }

    @Test
    void onlyTheFirstFailingRowIsShown() {
        assertThat(calls(find(reports, "rows"))).containsExactly("1 new Shelf(3) -> Shelf#1", "2 Shelf#1.put(30) -> 9");
    }

    @Test
    void aReplayKnowsWhereEachShownCallIsAmongThoseOfAllRows() throws Ungradable {
        Replay replay = new Replay(checks, new KillSwitch(KillSwitch.limit()));
        LoadedSubject subject = load(WRONG, false);
        CheckResult result = replay.withCalls(
                subject,
                replay.run(subject, Token.parse(find(reports, "rows").replay().orElseThrow())));

        assertThat(CheckReport.of(result).diagram())
                .isEqualTo(find(reports, "rows").diagram());
        assertThat(result.calls()).extracting(RecordedCall::ordinal).containsExactly(3, 4);
    }

    @Test
    void aPropertyShowsItsShrunkSample() {
        assertThat(calls(find(reports, "any"))).containsExactly("1 Shelf.net(10) -> 9");
    }

    @Test
    void aLongTestShowsItsEndWithEqualCallsFolded() {
        assertThat(calls(find(reports, "many")))
                .containsExactly("29503 Shelf#1.put(0) -> 0 (the same up to call 30001)", "30002 Shelf#1.put(50) -> 9");
    }

    @Test
    void comparedTextsShowTheirDifference() {
        assertThat(find(reports, "text").message().orElseThrow().found())
                .startsWith("line 2, column 10: expected a space")
                .contains("\n   1 | top\n");
    }

    @Test
    void aHiddenTestShowsNeitherCallsNorSource() {
        assertThat(find(reports, "secret").diagram()).isEmpty();
        assertThat(statement("secret")).isEmpty();
    }

    @Test
    void aSandboxShowsTheSame() throws Ungradable {
        assertThat(grade(WRONG, true)).isEqualTo(reports);
    }

    @Test
    void anEndlessCallIsShownWithItsArguments() throws Ungradable {
        assertThat(calls(find(grade("while (grams == 30) {} return grams;", false), "rows")))
                .endsWith("2 Shelf#1.put(30) was stopped");
    }

    @Test
    @Tag("weekly")
    void aCallThatUsesUpItsCpuTimeIsNamed() throws Ungradable {
        String slow = "while (grams == 50) java.math.BigInteger.TEN.pow(999_999); return grams;";
        assertThat(find(grade(slow, true), "many").message().orElseThrow().found())
                .endsWith("It spent the most time in put(...) at Shelf.java:8 (at ShelfTest.java:24)");
    }
}
