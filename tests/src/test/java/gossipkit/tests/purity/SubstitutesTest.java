package gossipkit.tests.purity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.tests.purity.jdk.SequentialMaps;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Each snippet has a method {@code f()}. It is forbidden as it stands, and runs after the gate has rewritten it. */
class SubstitutesTest {

    private static final String NUMBERS = """
            static List<Integer> numbers() { return IntStream.range(0, 20_000).boxed().toList(); }
            static int last = -1;
            static boolean isNext(int number) { return number == ++last; }
            static String lockedBy() { var lock = new java.util.concurrent.locks.ReentrantLock(); lock.lock(); return lock.toString().split("\\\\[")[1]; }
            """;

    private static final List<String> SAME_RESULT = List.of(
            "static Object f() { return RandomGeneratorFactory.of(\"L64X128MixRandom\").create(42L).nextLong(); }",
            "static Object f() { return numbers().parallelStream().filter(n -> n % 999 == 0).toList(); }",
            "static Object f() { int[] a = {3, 1, 2}; Arrays.parallelSort(a, 0, 2); return Arrays.toString(a); }",
            "static Object f() { String[] a = {\"bb\", \"c\", \"aa\"}; Arrays.parallelSort(a, Comparator.comparing(String::length)); return List.of(a); }",
            "static Object f() { long[] a = {1, 2, 3, 4}; Arrays.parallelPrefix(a, 1, 4, (x, y) -> x * y); return Arrays.toString(a); }",
            "static Object f() { String[] a = {\"a\", \"b\", \"c\"}; Arrays.parallelPrefix(a, String::concat); return List.of(a); }",
            "static Object f() { try { Arrays.parallelPrefix(new int[1], 1, 2, Math::max); return 0; } catch (RuntimeException e) { return e.getClass(); } }",
            "static class M extends ConcurrentHashMap<String, Integer> {} static Object f() { M m = new M(); m.put(\"a\", 2); m.put(\"b\", 3);"
                    + " BiFunction<Long, BinaryOperator<Integer>, Integer> reduce = m::reduceValues; return reduce.apply(1L, Integer::sum); }",
            "interface R { long of(ConcurrentHashMap<Long, Long> m, long t, ToLongFunction<Long> f, long b, LongBinaryOperator o); R KEYS = ConcurrentHashMap::reduceKeysToLong; }"
                    + " static Object f() { return R.KEYS.of(new ConcurrentHashMap<>(Map.of(2L, 0L, 3L, 0L)), 1, k -> k, 0, Long::sum); }",
            "static Object f() { var m = new ConcurrentSkipListMap<>(Map.of(1, 1, 2, 2, 3, 3)); for (int key : m.keySet()) { m.remove(key + 1); } return m.toString(); }",
            "static class S extends ConcurrentSkipListSet<String> { S() { super(Comparator.reverseOrder()); } }"
                    + " static Object f() { S s = new S(); s.addAll(List.of(\"a\", \"b\")); return ((S) s.clone()).toString(); }",
            "static Object f() { return Stream.of(2, 1).collect(Collectors.toCollection(ConcurrentSkipListSet::new)).first(); }",
            "static class R extends Random { int n; protected int next(int bits) { return n++; } } static Object f() { R r = new R(); return r.nextInt() + \" \" + r.nextInt(); }",
            "static Object f() { return Stream.of(97, 91).map(java.math.BigInteger::valueOf).map(n -> n.isProbablePrime(80) + \" \" + n.isProbablePrime(0)).toList(); }",
            "static Object f() { return new java.time.format.DateTimeFormatterBuilder().appendText(ChronoField.MONTH_OF_YEAR).toFormatter(Locale.ENGLISH).format(LocalDate.EPOCH); }",
            "static class A { String log = \"\"; protected void finalize() throws Throwable { log += \"a\"; super.finalize(); } } static class B extends A {}"
                    + " static class C extends B { protected void finalize() throws Throwable { log += \"c\"; super.finalize(); } }"
                    + " static Object f() throws Throwable { B b = new C(); b.finalize(); return b.log; }",
            "interface F { void finalize(); } static Object f() { int[] n = {0}; F f = () -> n[0]++; f.finalize(); return n[0]; }");

    private static final List<String> TRUE = List.of(
            "static Object f() { System.gc(); Runtime jvm = Runtime.getRuntime(); jvm.gc(); return jvm.availableProcessors() == 1 && jvm.freeMemory() == jvm.totalMemory(); }",
            "static Object f() { return System.getenv().isEmpty() && System.console() == null; }",
            "static long drawn() { return RandomGeneratorFactory.of(\"SecureRandom\").create(new byte[8]).nextLong(); } static Object f() { return drawn() == drawn(); }",
            "static Object f() { return \"ab\".repeat(2).intern() == \"abab\" && \"c\".repeat(3).intern() == \"c\".repeat(3).intern(); }",
            "static Object f() { String first = \"first\".repeat(7); return Stream.of(first).map(String::intern).noneMatch(s -> s == first); }",
            "static Object f() { return numbers().parallelStream().allMatch(n -> isNext(n)); }",
            "static Object f() { return IntStream.range(0, 20_000).parallel().allMatch(n -> isNext(n)); }",
            "static Object f() { BaseStream<?, ?> s = Stream.of(1); return !s.parallel().isParallel(); }",
            "static Object f() { return Stream.of(LongStream.of(1)).map(LongStream::parallel).noneMatch(LongStream::isParallel); }",
            "static Object f() { Supplier<Stream<Integer>> s = new ArrayDeque<>(numbers())::parallelStream; return !s.get().isParallel(); }",
            "static class L extends ArrayList<String> { public Stream<String> parallelStream() { return super.parallelStream(); } }"
                    + " static Object f() { return !new L().parallelStream().isParallel(); }",
            "static Object f() { return !StreamSupport.intStream(() -> IntStream.of(1).spliterator(), 0, true).isParallel(); }",
            "static Object f() { BiFunction<Spliterator<Integer>, Boolean, Stream<Integer>> s = StreamSupport::stream; return !s.apply(numbers().spliterator(), true).isParallel(); }",
            "static Object f() { int[] a = new int[20_000]; Arrays.parallelSetAll(a, n -> isNext(n) ? 1 : 0); return IntStream.of(a).sum() == a.length; }",
            "static Object f() { var m = new ConcurrentHashMap<Integer, Integer>(); numbers().forEach(n -> m.put(n, n)); String me = lockedBy();"
                    + " return m.searchKeys(1, n -> isNext(n) && lockedBy().equals(me) ? null : n) == null; }",
            "static int comparisons() { int[] n = {0}; Map<Integer, Integer> m = new ConcurrentSkipListMap<>((a, b) -> n[0]++ < 0 ? 0 : a - b);"
                    + " IntStream.range(0, 500).forEach(key -> m.put(key, key)); return n[0]; }"
                    + " static Object f() { return IntStream.range(0, 9).map(n -> comparisons()).distinct().count() == 1; }",
            "static class R extends Random { long seed; public void setSeed(long s) { seed = s; } protected int next(int bits) { return 1; } }"
                    + " static Object f() { return new R().seed == new R().seed; }",
            "static Object f() { return IntStream.range(0, 500).noneMatch(n -> java.math.BigInteger.valueOf(91).isProbablePrime(1)); }");

    private static final String FINALIZER = "protected void finalize() {}";

    private static final List<String> ALL = Stream.of(SAME_RESULT, TRUE, List.of(FINALIZER))
            .flatMap(List::stream)
            .toList();

    private static final Gate GATE = new Gate("gossipkit.swim", List.of(), ForbiddenApiTest.Trap.class);

    @TempDir
    static Path folder;

    private static Snippets snippets;

    @BeforeAll
    static void compile() throws IOException {
        snippets = new Snippets(folder);
        snippets.compile(ALL.stream().collect(Collectors.toMap(SubstitutesTest::name, code -> NUMBERS + code)));
    }

    private static String name(String code) {
        return "Snippet" + ALL.indexOf(code);
    }

    private static SortedMap<String, byte[]> original(String code) throws IOException {
        return new TreeMap<>(snippets.of(name(code)));
    }

    private static SortedMap<String, byte[]> rewritten(String code) throws IOException {
        assertThat(GATE.violations(original(code))).isNotEmpty();
        SortedMap<String, byte[]> rewritten = GATE.rewrite(original(code));
        assertThat(GATE.violations(rewritten)).isEmpty();
        return rewritten;
    }

    private static Class<?> load(String code, Map<String, byte[]> classes) throws ClassNotFoundException {
        return new ClassLoader(SubstitutesTest.class.getClassLoader()) {
            @Override
            protected Class<?> findClass(String name) {
                return defineClass(name, classes.get(name), 0, classes.get(name).length);
            }
        }.loadClass("snippet." + name(code));
    }

    private static Object run(String code, Map<String, byte[]> classes) throws ReflectiveOperationException {
        Method method = load(code, classes).getDeclaredMethod("f");
        method.setAccessible(true);
        return method.invoke(null);
    }

    @ParameterizedTest
    @FieldSource("SAME_RESULT")
    void aSubstituteGivesTheResultOfTheJdk(String code) throws Exception {
        assertThat(run(code, rewritten(code))).isEqualTo(run(code, original(code)));
    }

    @ParameterizedTest
    @FieldSource("TRUE")
    void aSubstituteUsesNoThreadAndNoChance(String code) throws Exception {
        assertThat(run(code, rewritten(code))).isEqualTo(true);
    }

    @Test
    void theJvmFindsNoFinalizer() throws Exception {
        assertThat(load(FINALIZER, rewritten(FINALIZER)).getDeclaredMethods())
                .extracting(Method::getName)
                .doesNotContain("finalize");
    }

    @Test
    void eachBulkOperationOfAMapHasASubstitute() {
        assertThat(Stream.of(ConcurrentHashMap.class.getMethods())
                        .filter(method -> method.getParameterCount() > 1 && method.getParameterTypes()[0] == long.class)
                        .filter(method -> method.getDeclaringClass() != Object.class))
                .isNotEmpty()
                .allSatisfy(method -> {
                    MethodType type = MethodHandles.lookup().unreflect(method).type();
                    assertThat(SequentialMaps.link(null, method.getName(), type).type())
                            .isEqualTo(type);
                });
    }

    @Test
    void noOtherMethodOfAMapIsLinked() {
        MethodType type = MethodType.methodType(void.class, ConcurrentHashMap.class, long.class);

        assertThatThrownBy(() -> SequentialMaps.link(null, "wait", type)).isInstanceOf(NoSuchMethodException.class);
    }
}
