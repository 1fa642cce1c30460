package gossipkit.grading.endtoend.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.pitest.mutationtest.config.PluginServices;
import org.pitest.mutationtest.config.ReportOptions;
import org.pitest.mutationtest.tooling.EntryPoint;
import org.pitest.testapi.TestGroupConfig;
import org.pitest.util.Verbosity;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A lab of tests, with a run of PIT itself and its default mutators as the oracle. */
@Tag("weekly")
class PitKillsTest {

    /** No mutant of it loops, since the kit leaves those out and PIT counts them as killed. */
    private static final String LOCKER = """
            package gym;
            import java.util.*;
            public class Locker {
                private final Deque<String> things = new ArrayDeque<>();
                public void put(Object thing) {
                    if (!(thing instanceof String name)) {
                        throw new IllegalArgumentException("no name");
                    }
                    if (name.isBlank() || name.length() > 5) {
                        throw new IllegalArgumentException("odd name");
                    }
                    things.push(name);
                }
                public String take() {
                    return things.pop();
                }
                public boolean isFull() {
                    return things.size() >= 2 && !things.contains("air");
                }
                public int fee(int days) {
                    int cents = 0;
                    for (String thing : things) {
                        cents += thing.length();
                    }
                    return days < 7 ? cents * days : 500;
                }
            }
            """;

    private static final String REFUSALS = """
            @Test void refuses() {
                for (Object odd : new Object[] {7, " ", "racket"}) {
                    assertThrows(IllegalArgumentException.class, () -> locker.put(odd));
                }
            }
            """;
    private static final String FEES = """
            @Test void fees() { locker.put("towel"); assertEquals(30, locker.fee(6)); assertEquals(500, locker.fee(7)); }
            """;
    private static final String EFFECTS = """
            @Test void empties() { assertThrows(java.util.NoSuchElementException.class, locker::take); }
            @Test void frees() { locker.put("a"); locker.put("b"); locker.take(); assertFalse(locker.isFull()); }
            """;
    private static final String RESULTS = """
            @Test void fills() { locker.put("a"); locker.put("b"); assertTrue(locker.isFull()); }
            @Test void returns() { locker.put("a"); assertEquals("a", locker.take()); }
            """;
    private static final SortedMap<String, String> SUITES = new TreeMap<>(Map.of(
            "Bare",
            "@Test void calls() { locker.put(\"a\"); locker.fee(1); locker.isFull(); assertNotNull(locker.take()); }",
            "Effects",
            EFFECTS,
            "Fees",
            FEES,
            "Refusals",
            REFUSALS,
            "Whole",
            REFUSALS + FEES + EFFECTS + RESULTS));

    @TempDir
    private static Path folder;

    @BeforeAll
    static void importAndGrade() throws Exception {
        Programs.requireSandbox();
        write("course/course.yaml", "");
        write("in/Locker.java", LOCKER);
        writeTests("in", "Whole");
        SUITES.keySet().forEach(suite -> writeTests("cohort/" + suite, suite));
        WorkingFolder teacher = new WorkingFolder(folder);
        teacher.kit(0, "lab import locker in --tests-only --course course");
        teacher.kit(0, "batch cohort --out out --jobs 1 --course course");
    }

    @Test
    void eachMutantIsKilledByTheSameSuitesAsInPit() throws Exception {
        assertThat(killsOfKit()).hasSizeGreaterThan(12).containsExactlyInAnyOrderElementsOf(killsOfPit());
    }

    @Test
    void testsThatCheckNothingStayBelowThePassMarkThatTheImportWrites() throws IOException {
        String card = Files.readString(folder.resolve("course/labs/locker/lab.yaml"));
        int passMark = Integer.parseInt(card.replaceFirst("(?s).*\npassMark: (\\d+).*", "$1"));

        assertThat(passMark).isGreaterThan(50);
        assertThat(report("Bare").get("score").asDouble()).isLessThan(passMark);
        assertThat(report("Whole").get("score").asDouble()).isEqualTo(100);
    }

    /** For each mutant, its line and the suites that kill it. */
    private static List<String> killsOfKit() throws IOException {
        SortedMap<String, List<String>> killers = new TreeMap<>();
        for (String suite : SUITES.keySet()) {
            for (JsonNode mutant : report(suite).get("mutants")) {
                List<String> suites =
                        killers.computeIfAbsent(mutant.get("title").asString(), any -> new ArrayList<>());
                if (!mutant.get("killedBy").isEmpty()) {
                    suites.add(suite);
                }
            }
        }
        return killers.keySet().stream()
                .map(title -> title.split(":")[1] + " " + killers.get(title))
                .toList();
    }

    /** For each mutant that the teacher's tests kill, its line and the suites that kill it. */
    private static List<String> killsOfPit() throws Exception {
        NodeList mutations = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(runPit().toFile())
                .getElementsByTagName("mutation");
        List<String> kills = new ArrayList<>();
        for (int i = 0; i < mutations.getLength(); i++) {
            Element mutation = (Element) mutations.item(i);
            String tests = textOf(mutation, "killingTests");
            List<String> suites = SUITES.keySet().stream()
                    .filter(suite -> tests.contains("gym." + suite + "Test"))
                    .toList();
            if (suites.contains("Whole")) {
                kills.add(textOf(mutation, "lineNumber") + " " + suites);
            }
        }
        return kills;
    }

    private static String textOf(Element parent, String child) {
        return parent.getElementsByTagName(child).item(0).getTextContent();
    }

    private static Path runPit() {
        List<String> classPath =
                new ArrayList<>(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(jar -> Path.of(jar)
                                .getFileName()
                                .toString()
                                .matches("(junit-(jupiter|platform)|opentest4j|apiguardian|pitest).*"))
                        .toList());
        String code = compile("code", Stream.of("in/Locker.java"), classPath);
        compile(
                "tests",
                SUITES.keySet().stream().map(suite -> "cohort/" + suite + "/" + suite + "Test.java"),
                classPath);
        ReportOptions options = new ReportOptions();
        options.setClassPathElements(classPath);
        options.setCodePaths(List.of(code));
        options.setSourceDirs(List.of(folder.resolve("in")));
        options.setTargetClasses(List.of("gym.Locker"));
        options.setTargetTests(List.of(name -> name.startsWith("gym.")));
        options.setGroupConfig(new TestGroupConfig());
        options.setMutators(List.of("DEFAULTS"));
        options.setFullMutationMatrix(true);
        options.setTimeoutConstant(60_000);
        options.addOutputFormats(List.of("XML"));
        options.setReportDir(folder.resolve("pit").toString());
        options.setShouldCreateTimestampedReports(false);
        options.setVerbosity(Verbosity.SILENT);

        assertThat(new EntryPoint()
                        .execute(folder.toFile(), options, PluginServices.makeForContextLoader(), Map.of())
                        .getError())
                .isEmpty();
        return folder.resolve("pit/mutations.xml");
    }

    /** Compiles the files into a new folder, which it adds to the class path and returns. */
    private static String compile(String name, Stream<String> files, List<String> classPath) {
        String classes = folder.resolve(name).toString();
        String[] arguments = Stream.concat(
                        Stream.of("-proc:none", "-d", classes, "-cp", String.join(File.pathSeparator, classPath)),
                        files.map(file -> folder.resolve(file).toString()))
                .toArray(String[]::new);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
        classPath.add(classes);
        return classes;
    }

    private static JsonNode report(String suite) throws IOException {
        return new ObjectMapper()
                .readTree(folder.resolve("out/reports/" + suite + "/tests.json").toFile());
    }

    private static void writeTests(String place, String suite) {
        write(place + "/" + suite + "Test.java", """
                package gym;
                import org.junit.jupiter.api.Test; import static org.junit.jupiter.api.Assertions.*;
                class %sTest { final Locker locker = new Locker(); %s }
                """.formatted(suite, SUITES.get(suite)));
    }

    private static void write(String path, String text) {
        OutputFolder.writeFile(folder.resolve(path), text);
    }
}
