package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.PrintedOutput;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Sources;
import gossipkit.swim.GossipAction.ScheduleTimer;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** What a submission sees of the parts of the JDK that the kit replaces, in both isolations. */
class StandInsTest {

    /** Java leaves the results of these to the JVM. */
    private static final List<String> UP_TO_THE_JVM = List.of(
            "return Set.of(\"a\", \"b\");",
            "return Set.of(\"Aa\", \"BB\");",
            "return List.copyOf(Set.copyOf(List.of(1, 2, 3)));",
            "return Map.of(\"a\", 1, \"b\", 2).values();",
            "return Map.copyOf(new TreeMap<>(Map.ofEntries(Map.entry(1, 1), Map.entry(2, 2))));",
            "return Stream.of(1, 2).collect(Collectors.toUnmodifiableSet());",
            "return Stream.of(1, 2).collect(Collectors.toUnmodifiableMap(n -> n, n -> n));",
            "return Optional.of(List.of(1, 2)).map(Set::copyOf).get();",
            "return new Object().hashCode();",
            "return new Plain().toString();",
            "return System.identityHashCode(\"a\");",
            "return Objects.hash(1, Kind.A);",
            "return List.of(new Tagged(Kind.A, 1)).hashCode();",
            "return Optional.of(new byte[0]).map(Object::hashCode).get();",
            "IntSupplier hash = Kind.A::hashCode; return hash.getAsInt();",
            "return new Object() { public int hashCode() { return super.hashCode(); } }.hashCode();",
            "return new HashSet<>(List.of(Kind.values()));",
            "return new ArrayList<>(new HashSet<>(List.of(new Tagged(Kind.A, 1), new Tagged(Kind.A, 2))));",
            "return new HashSet<>(List.of(new Plain(), new Plain())).stream().map(one -> one.number).toList();",
            "return new HashSet<>(List.of(new int[] {1}, new int[] {2})).stream().map(one -> one[0]).toList();",
            "return Stream.of(Kind.values()).collect(Collectors.toSet());",
            "return Stream.of(Kind.values()).collect(Collectors.toCollection(HashSet::new));",
            "return Stream.of(Kind.values()).collect(Collectors.groupingBy(kind -> kind));",
            "Map<Kind, Integer> map = new HashMap<>() {}; map.merge(Kind.A, 1, Integer::sum); map.put(Kind.B, 2); return map;",
            "Map<Object, Integer> map = new IdentityHashMap<>(); map.put(\"a\", 1); map.put(\"b\", 2); return map.values();");

    /** Java defines the results of these. */
    private static final List<String> DEFINED = List.of(
            "return new HashSet<>(List.of(\"x\", \"yy\", \"zzz\", \"w\"));",
            "return Stream.of(30, 2, 17).collect(Collectors.toMap(n -> n, n -> -n));",
            "return Objects.hash(\"a\", 2, null, List.of(3L)) + \" \" + Arrays.hashCode(new byte[] {1});",
            "return Set.of(1, 2).equals(new TreeSet<>(List.of(1, 2))) + \" \" + Map.of(1, 2, 3, 4).hashCode();",
            "return List.of(new Tagged(Kind.A, 1)).hashCode() == Arrays.asList(new Tagged(Kind.A, 1)).hashCode();",
            "return Set.of(1, 2).contains(null);",
            "return Set.of(1, 2).remove(3);",
            "return Map.of(1, 2, 3, 4).entrySet().iterator().next().setValue(0);",
            "Object nothing = null; return nothing.hashCode();",
            "Set<Kind> all = new HashSet<>(List.of(Kind.values())); for (Kind kind : all) { all.remove(kind); } return all;",
            "Set<Kind> all = new HashSet<>(List.of(Kind.values())); all.removeIf(kind -> kind != Kind.B); return all;",
            "var map = counts(); map.entrySet().forEach(one -> one.setValue(7)); map.values().remove(7); return map.values();",
            "var map = counts(); map.keySet().retainAll(Set.of(Kind.C)); return map + \" \" + map.equals(Map.of(Kind.C, 2));",
            "var map = counts(); map.entrySet().removeIf(one -> one.getValue() > 0); return map;",
            "var map = counts(); map.values().clear(); return map.size();",
            "return StreamSupport.stream(List.of(1, 2).spliterator(), false).toList();",
            "return System.getProperty(\"no.such\", \"x\") + Boolean.getBoolean(\"no.such\") + Long.getLong(\"no.such\", 3);",
            "var mac = javax.crypto.Mac.getInstance(\"HmacSHA256\");"
                    + " mac.init(new javax.crypto.spec.SecretKeySpec(new byte[1], \"HmacSHA256\"));"
                    + " return HexFormat.of().formatHex(mac.doFinal());");

    private static final String LOGGING = """
            Logger logger = Logger.getLogger("a.b");
            logger.fine("unseen");
            logger.log(Level.INFO, "{0} of {1}", new Object[] {1, "two"});
            Logger.getLogger("a").setLevel(Level.ALL);
            logger.fine("unseen, for no handler wants it");
            ConsoleHandler handler = new ConsoleHandler();
            handler.setLevel(Level.FINE);
            handler.setFormatter(new SimpleFormatter());
            logger.addHandler(handler);
            Stream.of("seen").forEach(logger::fine);
            System.getLogger("c").log(System.Logger.Level.DEBUG, "unseen");
            System.getLogger("c").log(System.Logger.Level.ERROR, "bad", new IllegalStateException("why"));
            try (java.io.PrintWriter out = new java.io.PrintWriter(System.out)) { out.print("closed\\n"); }
            System.out.print("still open\\n");
            return logger.getName();
            """;

    private static final List<String> ALL = Stream.of(UP_TO_THE_JVM, DEFINED, List.of(LOGGING))
            .flatMap(List::stream)
            .toList();

    private static final String MEMBERS = """
            enum Kind { A, B, C }
            record Tagged(Kind kind, int number) {}
            static class Plain { static int made; final int number = made++; }
            static Map<Kind, Integer> counts() {
                Map<Kind, Integer> counts = new HashMap<>();
                Stream.of(Kind.values()).forEach(kind -> counts.put(kind, kind.ordinal()));
                return counts;
            }
            static String run(String number) {
                try { return "" + result(Integer.parseInt(number)); } catch (Exception e) { return e.getClass().getName(); }
            }
            """;

    private static IsolatedSubjects subjects;
    private static LoadedSubject plain;
    private static LoadedSubject here;
    private static LoadedSubject there;

    @BeforeAll
    static void compile() throws Exception {
        String cases = IntStream.range(0, ALL.size())
                .mapToObj(number -> "case " + number + ": { " + ALL.get(number) + " }\n")
                .collect(Collectors.joining(
                        "",
                        "static Object result(int number) throws Exception { switch (number) {\n",
                        "} return null; }"));
        String source = Sources.doNothingAnd(MEMBERS + cases)
                .replaceFirst(
                        "import ",
                        "import java.util.*; import java.util.function.*; import java.util.logging.*;"
                                + " import java.util.stream.*; $0")
                .replaceFirst(
                        "handleTimer\\(String (\\w+)\\) \\{\\s+return List.of\\(",
                        "$0new GossipAction.ScheduleTimer(run($1), java.time.Duration.ofDays(1))");
        Subjects own = new Subjects();
        CompiledSubject compiled = own.compile(Sources.subject(source));
        subjects = IsolatedSubjects.start();
        plain = PlainJvm.load(compiled);
        here = own.load(compiled);
        there = subjects.load(compiled);
    }

    @AfterAll
    static void close() {
        there.close();
        subjects.close();
    }

    private static String result(Instances instances, String code) {
        LoadedSubject subject = new LoadedSubject("any", here.lab(), instances);
        return ((ScheduleTimer) RemoteMemberTest.member(subject)
                        .handleTimer(Integer.toString(ALL.indexOf(code)))
                        .get(0))
                .name();
    }

    private static String resultInOtherOrder(LoadedSubject subject, String code) {
        return result(subject.instances().inOtherOrder().orElseThrow(), code);
    }

    @ParameterizedTest
    @FieldSource("UP_TO_THE_JVM")
    void whatIsUpToTheJvmIsTheSameEverywhereAndDiffersInTheOtherOrder(String code) {
        String usual = result(here.instances(), code);

        assertThat(result(here.instances(), code)).isEqualTo(usual).doesNotContain("Exception");
        assertThat(result(there.instances(), code)).isEqualTo(usual);
        assertThat(resultInOtherOrder(here, code)).isNotEqualTo(usual).isEqualTo(resultInOtherOrder(there, code));
    }

    @ParameterizedTest
    @FieldSource("DEFINED")
    void whatJavaDefinesIsAsInARealJvm(String code) {
        assertThat(List.of(
                        result(here.instances(), code),
                        result(there.instances(), code),
                        resultInOtherOrder(here, code)))
                .containsOnly(result(plain.instances(), code));
    }

    @Test
    void loggersPrintAndNobodyClosesStandardOutput() {
        for (LoadedSubject subject : List.of(here, here, there, there)) {
            try (PrintedOutput printed = new PrintedOutput()) {
                assertThat(result(subject.instances(), LOGGING)).isEqualTo("a.b");
                assertThat(printed.text()).isEqualTo("""
                        INFO: 1 of two
                        FINE: seen
                        ERROR: bad: java.lang.IllegalStateException: why
                        closed
                        still open
                        """);
            }
        }
    }
}
