package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.FailureGroup;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Grades model-written variations of one exercise beside javac and JUnit, and checks each stated exception. */
@Tag("ci")
class JunitAgreementTest {

    private static final String CARD = """
            id: lift
            title: Lift
            passMark: 50
            exercise:
              class: Lift
              imported:
                files:
                  learner: [Lift.java, Door.java]
                  given: [Moving.java, Panel.java]
                  tests: [test]
                  private: [test/Model.java]
                hidden: ['house.LiftTest#secret']
              items:
                all: {class: [house.LiftTest, house.DoorTest], category: Core, points: 100}
            """;
    private static final String LIFT = """
            package house; import java.util.*;
            public class Lift implements house.api.Moving {
                public static final int TOP = 9;
                public enum Way { UP, DOWN }
                private int floor;
                public int go(int floors) { floor += floors; return floor; }
                public int floor() { return floor; }
                public int seconds(int floors) { return 3 * floors; }
                public String sign() { return "floor " + floor; }
                public List<Integer> stops() { return List.of(0, floor); }
                public static Way way(int floors) { return floors > 0 ? Way.UP : Way.DOWN; }
            }
            """;
    private static final String DOOR = "package house; public class Door { boolean isOpen() { return false; } }";
    private static final String MOVING = "package house.api; public interface Moving { int floor(); }";
    private static final Map<String, String> OF_TEACHER = Map.of(
            "Moving.java", MOVING,
            "Panel.java",
                    "package house; class Panel { static String show(Lift lift) { return \"[\" + lift.sign() + \"]\"; } }",
            "test/Model.java", "package house; class Model { static int seconds(int floors) { return floors * 3; } }",
            "test/DoorTest.java", """
            package house;
            public class DoorTest extends junit.framework.TestCase {
                private final Door door = new Door();
                public void testclosed() { assertFalse(door.isOpen()); }
                public void testground() { assertNotNull(new Lift()); }
            }
            """,
            "test/LiftTest.java", """
            package house; import static house.Lift.*;
            import java.util.List; import static org.junit.jupiter.api.Assertions.*;
            import org.junit.jupiter.params.ParameterizedTest; import org.junit.jupiter.api.*;
            import org.junit.jupiter.params.provider.EnumSource;
            class LiftTest {
                private final Lift lift = new Lift();
                @Test void moves() { lift.go(2); assertEquals(2, lift.floor()); }
                @Test void waits() { assertTrue(Math.abs(lift.seconds(2) - 6) < 1); }
                @Test void top() { assertEquals(9, TOP); }
                @Test void signs() { assertTrue(lift.sign().contains("floor")); }
                @Test void shows() { assertEquals("[floor 0]", Panel.show(lift)); }
                @Test void stops() { assertTrue(lift.stops().equals(List.of(0, 0))); }
                @Test void rises() { assertEquals(Way.UP, way(1)); }
                @ParameterizedTest @EnumSource(Way.class) void named(Way way) { assertTrue(way.name().length() < 5); }
                // Tries 4711 floors.
                @Test void secret() { assertTrue(Model.seconds(4711) == lift.seconds(4711)); } // 4711
            }
            """);

    /** Each pair is a part of the reference, and what a learner may write in its place. */
    private static final List<List<String>> EDITS = List.of(
            List.of("int go(int floors) { floor += floors; return floor; }", "void go(long by) { floor += by; }"),
            List.of("public int seconds", "static double seconds"),
            List.of("seconds(int floors) {", "seconds(Integer floors, String... more) {"),
            List.of("List<Integer> stops", "Collection<? extends Number> stops"),
            List.of("package house;", "package house;\nimport org.junit.Assert;"),
            List.of("TOP = 9", "TOP = 8"),
            List.of("final int TOP", "short TOP"),
            List.of("3 * floors", "2 * floors"),
            List.of("UP, DOWN", "DOWN, STILL, UP"),
            List.of("\"floor \" + floor", "null"),
            List.of("public class Lift ", "class Stack {} final class Lift "),
            List.of("private int floor", "private static int floor"));

    @TempDir
    private static Path root;

    private static Lab lab;

    @TempDir
    private Path work;

    @BeforeAll
    static void buildTheLab() throws IOException {
        write(root.resolve("project"), OF_TEACHER);
        write(root, Map.of("lab.yaml", CARD, "project/Lift.java", LIFT, "project/Door.java", DOOR));
        lab = ProjectBuild.lab(new ProjectFolder(root).sources(), JavaRelease.DEFAULT);
    }

    private static List<Path> write(Path folder, Map<String, String> files) throws IOException {
        List<Path> written = new ArrayList<>();
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(folder.resolve(file.getKey()).getParent());
            written.add(Files.writeString(folder.resolve(file.getKey()), file.getValue()));
        }
        return written;
    }

    private GradeReport grade(Map<String, String> files) throws IOException, Ungradable {
        Path folder = Files.createTempDirectory(work, "ada");
        write(folder, files);
        SubjectSources sources =
                new Submission("ada", Optional.empty(), "ada", new TreeMap<>(Map.of("ada", folder))).read(lab);
        return new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                .grade(new Subjects().load(sources), 1, Optional.empty());
    }

    private GradeReport grade(String lift) throws IOException, Ungradable {
        return grade(Map.of("Lift.java", lift, "Door.java", DOOR));
    }

    /** What was found, by the name of each test that has not passed. */
    private static Map<String, String> failures(GradeReport report) {
        assertThat(report.reason()).isEmpty();
        return report.items().get(0).failures().stream()
                .collect(Collectors.toMap(
                        check -> check.id().replace("all.", ""),
                        check -> check.message().orElseThrow().failure().found()));
    }

    private Optional<SortedMap<String, Boolean>> plain(String lift) throws IOException {
        Path folder = Files.createTempDirectory(work, "plain");
        List<Path> sources = write(folder, OF_TEACHER);
        sources.addAll(write(folder, Map.of("Lift.java", lift, "Door.java", DOOR)));
        return PlainJunit.run(sources, folder.resolve("classes"));
    }

    private void assertAgreement(int submissions) throws IOException, Ungradable {
        Random random = new Random(1);
        for (int i = 0; i < submissions; i++) {
            String lift = LIFT;
            for (List<String> edit : EDITS) {
                boolean chosen = edit == EDITS.get(i % EDITS.size()) || random.nextInt(4) == 0;
                lift = chosen ? lift.replace(edit.get(0), edit.get(1)) : lift;
            }
            SortedMap<String, Boolean> expected = plain(lift).orElseThrow();
            assertThat(expected).hasSameSizeAs(CheckCatalogue.of(lab).checks());
            expected.values().removeIf(passed -> passed);
            assertThat(failures(grade(lift))).as(lift).containsOnlyKeys(expected.keySet());
        }
    }

    @Test
    void eachTestEndsAsWithJavacAndJunit() throws Exception {
        assertAgreement(EDITS.size());
    }

    @Test
    @Tag("weekly")
    void manyVariationsEndAsWithJavacAndJunit() throws Exception {
        assertAgreement(3 * EDITS.size());
    }

    @Test
    void aMisspeltMethodCostsOnlyItsTestsAndGetsItsName() throws Exception {
        assertThat(failures(grade(LIFT.replace("seconds(", "second("))))
                .containsOnlyKeys("waits", "secret")
                .containsEntry(
                        "waits",
                        "Lift has no method seconds(int). It has second: should that be seconds? (at LiftTest.java:8)");
    }

    @Test
    void aMissingMethodIsOneCauseInTestsAndInGivenFiles() throws Exception {
        GradeReport report = grade(LIFT.replace("sign(", "label("));

        assertThat(failures(report)).containsOnlyKeys("signs", "shows");
        assertThat(failures(report).values()).allMatch(found -> found.startsWith("Lift has no method sign()"));
        assertThat(FailureGroup.of(report.items())).hasSize(1);
    }

    @Test
    void aMissingClassCostsTheTestsThatUseItThroughAField() throws Exception {
        assertThat(failures(grade(Map.of("Lift.java", LIFT))))
                .isEqualTo(Map.of("testclosed", "your code has no class Door (at DoorTest.java:4)"));
    }

    @Test
    void aMissingTypeInASignatureCostsOnlyItsTests() throws Exception {
        Map<String, String> failures = failures(grade(LIFT.replace("Way", "Direction")));

        assertThat(failures).containsOnlyKeys("named", "rises");
        assertThat(failures.values()).allMatch(found -> found.startsWith("your code does not declare Way"));
    }

    @Test
    void aPrivateMethodIsNamed() throws Exception {
        assertThat(failures(grade(LIFT.replace("public int go", "private int go")))
                        .get("moves"))
                .startsWith("go(int) is private in Lift, so the test cannot use it");
    }

    @Test
    void aClassInAPackageOfTheGraderIsRefused() {
        SubjectSources sources = new SubjectSources(
                "ada",
                lab,
                new TreeMap<>(Map.of("Lift.java", LIFT, "Rule.java", "package gossipkit.tests; class Rule {}")));

        assertThatThrownBy(() -> new Subjects().compile(sources)).hasMessageContaining("is in a package of the grader");
    }

    @Test
    void otherParametersAreNamed() throws Exception {
        assertThat(failures(grade(LIFT.replace("stops()", "stops(int from)"))).get("stops"))
                .startsWith("the method stops takes (int), but the test passes no arguments");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            waits | 3 * floors; }     | 0; } static class Math { static int abs(int n) { return 0; } } | false
            rises | Way.UP : Way.DOWN; } | null : null; } static void assertEquals(Way a, Way b) {} | true
            signs | String sign() { return "floor " + floor; } | Lift sign() { return this; } boolean contains(String s) { return true; } | true
            stops | List<Integer> stops() { return List.of(0, floor); } | Lift stops() { return this; } boolean equals(List<?> l) { return true; } | true
            """)
    void aMemberCannotTakeOverANameInATest(String test, String honest, String forged, boolean foolsJunit)
            throws Exception {
        String lift = LIFT.replace(honest, forged);

        assertThat(plain(lift).map(passed -> passed.get(test)).orElse(false)).isEqualTo(foolsJunit);
        assertThat(failures(grade(lift))).containsKey(test);
    }

    @Test
    void aClassCannotTakeOverANameInATest() throws Exception {
        String namesakes = """
                class Math { static int abs(int n) { return 0; } }
                class Model { static int seconds(int n) { return 0; } }
                class LiftTest {}
                @interface Test {}
                class Panel { static String show(Lift lift) { return ""; } }
                """;

        assertThat(failures(grade(LIFT.replace("3 * floors", "Math.abs(1)") + namesakes)))
                .containsOnlyKeys("waits", "secret");
    }

    @Test
    void aChangedGivenFileIsNamedAsTheCause() {
        Map<String, String> files = Map.of(
                "Lift.java", LIFT.replace("public String sign", "@Override public String sign"),
                "Moving.java", MOVING.replace("int floor();", "int floor(); String sign();"));

        assertThatThrownBy(() -> grade(files)).hasMessageStartingWith("you have changed Moving");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "package gossipkit.exercise.lift;"})
    void aSubmissionMayBeInTheKitsPackageOrInNone(String line) throws Exception {
        Map<String, String> files = Map.of(
                "Lift.java", LIFT.replace("package house;", line).replace("house.api.", ""),
                "Door.java", DOOR.replace("package house;", line));

        assertThat(failures(grade(files))).isEmpty();
    }

    @Test
    void aHiddenMethodLeavesNoTraceInTheVisibleFiles() {
        assertThat(CheckCatalogue.of(lab).checks())
                .filteredOn(CheckInfo::hidden)
                .extracting(CheckInfo::id)
                .containsExactly("all.secret");
        lab.project().entries().forEach((path, content) -> {
            if (path.contains("/project/")) {
                assertThat(path + new String(content, StandardCharsets.ISO_8859_1))
                        .doesNotContain("4711", "secret", "Model");
            }
        });
    }
}
