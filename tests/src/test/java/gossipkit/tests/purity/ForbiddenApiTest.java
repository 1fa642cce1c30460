package gossipkit.tests.purity;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ForbiddenApiTest {

    private static final String HEADING = "== ";
    private static final String INNOCENT = "innocent";

    /** A line of snippets.txt. */
    private record Snippet(String name, String heading, String members) {

        @Override
        public String toString() {
            return heading + ": " + members;
        }
    }

    private static final List<Snippet> SNIPPETS = read();

    @TempDir
    static Path folder;

    private static Snippets classes;

    private static List<Snippet> read() {
        List<Snippet> snippets = new ArrayList<>();
        String heading = "";
        for (String line : text().lines().toList()) {
            if (line.startsWith(HEADING)) {
                heading = line.substring(HEADING.length());
            } else if (!line.isBlank() && !line.startsWith("#")) {
                snippets.add(new Snippet("Snippet" + snippets.size(), heading, line));
            }
        }
        return snippets;
    }

    private static String text() {
        try (var in = ForbiddenApiTest.class.getResourceAsStream("snippets.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @BeforeAll
    static void compile() throws IOException {
        Map<String, String> sources = new LinkedHashMap<>();
        SNIPPETS.forEach(snippet -> sources.put(snippet.name(), snippet.members()));
        classes = new Snippets(folder);
        classes.compile(sources);
    }

    static Stream<Snippet> forbidden() {
        return SNIPPETS.stream().filter(snippet -> !snippet.heading().equals(INNOCENT));
    }

    static Stream<Snippet> innocent() {
        return SNIPPETS.stream().filter(snippet -> snippet.heading().equals(INNOCENT));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("forbidden")
    void aForbiddenUseIsFoundInItsCategory(Snippet snippet) throws IOException {
        assertThat(new Gate("gossipkit.swim", List.of(), Error.class).violations(classes.of(snippet.name())))
                .isNotEmpty()
                .allSatisfy(
                        violation -> assertThat(violation.category()).isEqualTo(Category.valueOf(snippet.heading())))
                .allSatisfy(violation -> assertThat(violation.file()).isEqualTo(snippet.name() + ".java"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("innocent")
    void ordinaryJavaIsInnocent(Snippet snippet) throws IOException {
        assertThat(new Gate("gossipkit.swim", List.of(), Error.class).violations(classes.of(snippet.name())))
                .isEmpty();
    }

    private static List<String> told(String members) throws IOException {
        Snippet snippet = SNIPPETS.stream()
                .filter(one -> one.members().equals(members))
                .findFirst()
                .orElseThrow();
        return new Gate("gossipkit.swim", List.of(), Error.class)
                .violations(classes.of(snippet.name())).stream()
                        .map(violation -> violation.toString().replace(snippet.name(), "Mine"))
                        .toList();
    }

    @Test
    void aViolationTellsWhereAndWhy() throws IOException {
        assertThat(told("void f() { System.exit(1); }"))
                .containsExactly("Mine.java:13: calls System.exit(...): your code must not control or inspect the JVM");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Object f = CompletableFuture.completedFuture(1);                   | made for work with several threads
            Object f = new java.net.InetSocketAddress(80);                     | belongs to the network API
            Object f = new GregorianCalendar(2020, 1, 1);                      | a calendar can read the real time
            Object f = System.in;                                              | this lab has no standard input
            void f() { Thread.currentThread().setName("a"); }                  | changes a thread that belongs to the grader
            int f = Thread.activeCount();                                      | only at the name, id and state
            Object f = RandomGeneratorFactory.getDefault().create();           | without a seed
            Object f = RandomGeneratorFactory.all();                           | it can return SecureRandom
            void f() { new Thread(() -> {}).start(); }                         | must not start threads
            """)
    void aReasonIsTrueOfTheVeryMember(String members, String reason) throws IOException {
        assertThat(told(members)).isNotEmpty().allMatch(sentence -> sentence.contains(reason));
    }

    /** What the traps of these tests call. */
    public static final class Trap extends Error {

        private static final long serialVersionUID = 1L;

        public static Error reached(String reason) {
            return new Trap();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("forbidden")
    void withTrapsItPassesTheGateAndTheVerifier(Snippet snippet) throws IOException, ClassNotFoundException {
        Gate gate = new Gate("gossipkit.swim", List.of(), Trap.class);

        Map<String, byte[]> rewritten = gate.rewrite(new TreeMap<>(classes.of(snippet.name())));

        assertThat(gate.violations(rewritten)).isEmpty();
        ClassLoader loader = new ClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> findClass(String name) {
                return defineClass(name, rewritten.get(name), 0, rewritten.get(name).length);
            }
        };
        for (String name : rewritten.keySet()) {
            // Asking for its methods links a class, and runs nothing of it.
            assertThat(Class.forName(name, false, loader).getDeclaredMethods()).isNotNull();
        }
    }

    @Test
    void aRefusalRecommendsOnlyWhatTheLabHas() {
        Violation time = new Violation(Category.WALL_CLOCK, "Mine.java", 1, "calls Instant.now()");
        Violation luck = new Violation(Category.RANDOMNESS, "Mine.java", 1, "calls Math.random()");
        Gate bare = new Gate("gossipkit.versions", List.of(String.class), Trap.class);
        Gate full = new Gate("gossipkit.swim", List.of(RandomGenerator.class, InstantSource.class), Trap.class);

        assertThat(bare.reason(time) + bare.reason(luck)).doesNotContain("InstantSource", "RandomGenerator");
        assertThat(full.reason(time)).contains("the InstantSource that your constructor gets");
        assertThat(full.reason(luck)).contains("new Random(random.nextLong())");
    }

    @Test
    void theViolationsOfManyFilesAreSorted() throws IOException {
        Map<String, byte[]> all = new HashMap<>();
        for (Snippet snippet : forbidden().toList()) {
            all.putAll(classes.of(snippet.name()));
        }

        List<Violation> found = new Gate("gossipkit.swim", List.of(), Error.class).violations(all);

        assertThat(found).isSorted().hasSizeGreaterThanOrEqualTo((int)
                forbidden().count());
    }
}
