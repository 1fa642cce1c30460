package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.compiler.OwnTestsCompiler;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Sources;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.swim.MembershipProtocol;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;

/** What Java 18 to 25 added works in a submission, alike in both isolations. */
@Tag("ci")
class Java25Test {
    private static final String MEMBERS = """
            sealed interface Shape {}
            enum Dot implements Shape { SMALL, LARGE }
            record Pair(Shape left, Shape right) implements Shape {}
            static class Early { final int n; Early(int half) { n = 2 * half; super(); } }
            static class Table extends LinkedHashMap<Object, Object> {}
            record Dice(Object held) implements java.util.random.RandomGenerator { public long nextLong() { return 4; } }
            Object kept = "first";
            static int size(Shape shape) {
                return switch (shape) {
                    case null -> 0;
                    case Dot.SMALL -> 1;
                    case Dot.LARGE -> 2;
                    case Pair(Dot dot, _) when dot == Dot.LARGE -> 9;
                    case Pair(var left, var right) -> size(left) + size(right);
                };
            }
            record Spot(int x, long y) {}
            static int half(Object place) {
                return switch (place) {
                    case Spot(int x, long y) when x < y -> 1;
                    case Spot(var x, var y) -> 2;
                    default -> 0;
                };
            }
            static void main() { IO.println(IO.readln()); }
            static void tell(Object value) { throw new AssertionError("<" + value + ">"); }
            static Object order(Set<int[]> set) {
                IntStream.range(0, 20).forEach(n -> set.add(new int[] {n}));
                return set.stream().map(one -> one[0]).toList();
            }
            """;

    private static final Map<String, String> RESULTS = new TreeMap<>(Map.of(
            "tell(size(new Pair(Dot.SMALL, new Pair(Dot.LARGE, null))));", "10",
            "tell(half(new Spot(1, 2)) + half(new Spot(2, 1)));", "3",
            "tell(new Early(2).n + Math.clamp(9, 0, 3));", "7",
            "tell(Stream.of(1, 2, 3).parallel().gather(Gatherers.windowFixed(2)).toList().reversed());",
                    "[[3], [1, 2]]",
            "tell(new ConcurrentSkipListSet<>(List.of(1, 2)).reversed().getFirst());", "2",
            "tell(new ConcurrentSkipListMap<>(Map.of(1, 2, 3, 4)).reversed().sequencedValues());", "[4, 2]",
            "tell(BigInteger.TEN.parallelMultiply(BigInteger.TWO));", "20"));

    private static final List<String> BY_IDENTITY = List.of(
            "tell(order(HashSet.newHashSet(4)));",
            "var map = Table.newHashMap(4); for (int n = 0; n < 20; n++) { map.put(new int[0], n); } tell(map.values());",
            "IntFunction<Set<int[]>> sets = HashSet::newHashSet; tell(order(sets.apply(4)));",
            "tell(Objects.toIdentityString(new Object()));",
            "tell(Gatherers.windowFixed(2).hashCode());");

    private static final List<String> LEAKING = List.of(
            "kept = Random.from(new Dice(kept));",
            "kept = List.of(1, kept).reversed();",
            "var old = kept; kept = Gatherers.fold(() -> old, (sum, _) -> sum);");

    private static Statements statements;

    private interface Request {
        long countHeldObjects();
    }

    @BeforeAll
    static void compile() throws Ungradable {
        statements = new Statements(
                JavaRelease.JAVA_25,
                MEMBERS,
                Stream.of(RESULTS.keySet(), BY_IDENTITY, LEAKING)
                        .flatMap(some -> some.stream())
                        .toList());
    }

    @AfterAll
    static void close() {
        Optional.ofNullable(statements).ifPresent(Statements::close);
    }

    private static List<String> thrownBy(String statement) {
        return statements.inBothIsolations().stream()
                .map(subject -> assertThatThrownBy(() -> statements.run(RemoteMemberTest.member(subject), statement))
                        .actual()
                        .toString())
                .map(text -> text.replaceFirst(".*(<.*>).*", "$1"))
                .toList();
    }

    @Test
    void whatOnlyComputesGivesItsResultBesideForbiddenCodeThatNeverRuns() {
        RESULTS.forEach((statement, result) -> assertThat(thrownBy(statement)).containsOnly("<" + result + ">"));
    }

    @ParameterizedTest
    @FieldSource("BY_IDENTITY")
    void identityHashCodesAreTheSameEverywhere(String statement) {
        List<String> told = thrownBy(statement);

        assertThat(told).containsOnly(told.get(0)).allMatch(text -> text.startsWith("<"));
    }

    @ParameterizedTest
    @FieldSource("LEAKING")
    void whatNewTypesHoldIsCounted(String statement) throws Throwable {
        for (LoadedSubject subject : statements.inBothIsolations()) {
            MembershipProtocol member = RemoteMemberTest.member(subject);
            for (int call = 0; call < 50; call++) {
                statements.run(member, statement);
            }
            Object count = Proxy.getInvocationHandler(member)
                    .invoke(member, Request.class.getMethods()[0], null);
            assertThat((Long) count).isGreaterThan(50);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JAVA_25 | boolean b = 1L instanceof int n;     | uses a preview feature
            JAVA_25 | Object o = StableValue.of();         | uses a preview feature
            JAVA_21 | String s = STR."\\{1}";              | uses a preview feature
            JAVA_21 | Object o = java.util.FormatProcessor.FMT; | uses a preview feature
            JAVA_21 | void f() { IO.println(); }           | it compiles for Java 25, but the kit compiles Java 21
            JAVA_17 | int n = "a".indexOf("b", 0, 1);      | it compiles for Java 21, but the kit compiles Java 17
            JAVA_17 | int n = Math.clamp(1, 2, 3) + typo;  | clamp needs Java 21
            JAVA_17 | } void f() {                         | check the braces
            JAVA_25 | } void f() {                         | check the braces
            """)
    void whatTheReleaseLacksIsRefusedWithItsCause(JavaRelease release, String members, String cause) {
        SubjectSources sources = Swim.inJava(release, Sources.subject(Sources.doNothingAnd(members)));

        assertThatThrownBy(() -> new Subjects().compile(sources))
                .isInstanceOfSatisfying(
                        Ungradable.class, why -> assertThat(why.reason()).contains(cause));
    }

    @ParameterizedTest
    @EnumSource
    void eachStarterLoads(JavaRelease release) throws Ungradable {
        Subjects subjects = new Subjects();
        for (Lab lab : Labs.all()) {
            try (LoadedSubject loaded = subjects.load(
                    Swim.inJava(release, subjects.starter(lab).sources().base()))) {
                assertThat(loaded.lab().java()).isEqualTo(release);
            }
        }
    }

    @Test
    void learnersTestsHaveTheSameReleaseAndGate() throws Ungradable {
        String test = """
                package gossipkit.exercise.swim;
                import module java.base;
                class ATest {
                    void a() throws Exception { Thread.sleep(Duration.ZERO); IO.println(List.of(1).getLast()); }
                    void b() { IO.readln(); }
                }
                """;

        CompiledTests tests = new OwnTestsCompiler()
                .compile(Swim.inJava(JavaRelease.JAVA_25, Swim.sources("own", Map.of("ATest.java", test))));

        assertThat(tests.classes().get("gossipkit.exercise.swim.ATest"))
                .asString(StandardCharsets.ISO_8859_1)
                .contains("getLast", "calls IO.readln()")
                .containsOnlyOnce("no standard input");
    }
}
