package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.PrintedOutput;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.swim.MembershipProtocol;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The count of held objects sees into whatever a submission may use, alike in both isolations. */
class FootprintTest {

    private static final int CALLS = 40;

    private static final String MEMBERS = """
            static final ThreadLocal<List<String>> LOCAL = ThreadLocal.withInitial(ArrayList::new);
            static final String TEXT = "sixteen letters.";
            enum Kind { ONE; final AtomicReference<String> text = new AtomicReference<>(""); }
            static class Box extends AtomicReference<Object> {}
            static class Dice extends Random { Object held; Dice() { super(1); } }
            static class Word implements CharSequence {
                Object held;
                public int length() { return 0; }
                public char charAt(int index) { return 'a'; }
                public CharSequence subSequence(int from, int to) { return this; }
            }
            Object kept;
            int calls;
            <T> T once(Callable<T> first) throws Exception { kept = kept == null ? first.call() : kept; return (T) kept; }
            /** Keeps what is made, which holds all that was made before. */
            void chain(UnaryOperator<Object> around) { kept = around.apply(kept == null ? TEXT : kept); }
            """;

    private static final List<String> LEAKING = List.of(
            "LOCAL.get().add(TEXT);",
            "chain(old -> { var local = new ThreadLocal<Object>(); local.set(old); return local; });",
            "chain(old -> ThreadLocal.withInitial(() -> old));",
            "once(() -> new AtomicReference<>(new ArrayList<String>())).get().add(TEXT);",
            "once(() -> new AtomicReference<>(new long[0])).updateAndGet(old -> new long[old.length + 8]);",
            "Kind.ONE.text.accumulateAndGet(TEXT, String::concat);",
            "once(() -> new AtomicReferenceArray<String>(999)).set(calls++, TEXT);",
            "chain(old -> new AtomicStampedReference<>(old, 1));",
            "chain(old -> new AtomicMarkableReference<>(old, true));",
            "kept = new AtomicLongArray(calls += 8);",
            "chain(old -> new LongAccumulator((a, b) -> old.hashCode(), 0));",
            "chain(old -> { Box box = new Box(); box.set(old); return box; });",
            "chain(old -> { Dice dice = new Dice(); dice.held = old; return dice; });",
            "chain(old -> { Word word = new Word(); word.held = old; return word; });",
            "chain(Optional::of);",
            "chain(old -> Map.entry(1, old));",
            "chain(Stream::of);",
            "chain(old -> Stream.of(1, 2).map(one -> old).sorted());",
            "kept = Stream.concat(once(Stream::<String>empty), Stream.of(TEXT));",
            "once(Stream::<String>builder).add(TEXT);",
            "once(IntStream::builder).add(1);",
            "chain(old -> Collectors.mapping(one -> old, Collectors.toList()));",
            "kept = once(Function::<String>identity).andThen(String::trim);",
            "chain(Predicate::isEqual);",
            "chain(old -> Comparator.comparing(one -> old.toString()).reversed());",
            "chain(old -> new TreeSet<String>(Comparator.comparing(one -> old.toString())));",
            "chain(old -> new PriorityQueue<String>((a, b) -> old.hashCode()));",
            "chain(old -> new ConcurrentSkipListMap<>(Map.of(1, old)));",
            "chain(old -> List.of(old).iterator());",
            "chain(old -> new HashMap<>(Map.of(1, old)).values().iterator());",
            "chain(old -> new ConcurrentSkipListMap<>(Map.of(1, 1, 2, 2, 3, old)).values().iterator());",
            "chain(old -> new LinkedList<>(List.of(old)).spliterator());",
            "chain(old -> Collections.enumeration(Set.of(old)));",
            "chain(EventObject::new);",
            "once(Observable::new).addObserver(new Observer() { public void update(Observable o, Object a) {} });",
            "kept = new IllegalStateException(\"\", (Throwable) kept);",
            "once(Error::new).addSuppressed(new Error());",
            "once(() -> new StringJoiner(\",\")).add(TEXT);",
            "once(StringWriter::new).write(TEXT);",
            "once(CharArrayWriter::new).write(TEXT);",
            "once(Formatter::new).format(TEXT);",
            "once(() -> new DataOutputStream(new ByteArrayOutputStream())).writeUTF(TEXT);",
            "once(() -> new PrintWriter(new ByteArrayOutputStream(), true)).println(TEXT);",
            "kept = new Scanner(TEXT.repeat(++calls));",
            "kept = java.util.regex.Pattern.compile(\"a\").matcher(TEXT.repeat(++calls));",
            "kept = new MessageFormat(TEXT.repeat(++calls));",
            "kept = ByteBuffer.allocate(calls += 8);",
            "once(BitSet::new).set(calls += 512);",
            "kept = BigInteger.ONE.shiftLeft(calls += 512);");

    private static final List<String> BOUNDED = List.of(
            "LOCAL.get().clear(); LOCAL.get().add(TEXT);",
            "once(() -> ThreadLocal.withInitial(() -> { throw new Error(\"nobody asked for it\"); }));",
            "once(AtomicReference<String>::new).set(TEXT);",
            "once(AtomicLong::new).addAndGet(1L << 40);",
            "var bytes = once(ByteArrayOutputStream::new); bytes.write(new byte[calls += 999]); bytes.reset();",
            "once(() -> new BufferedWriter(new OutputStreamWriter(System.out))).write(TEXT);",
            "once(() -> System.err).printf(TEXT);",
            "once(() -> java.util.logging.Logger.getLogger(\"a\")).info(TEXT + new Object().hashCode());",
            "var lock = once(ReentrantReadWriteLock::new); lock.writeLock().lock(); LOCAL.remove();",
            "once(() -> java.security.MessageDigest.getInstance(\"SHA-256\")).update(TEXT.getBytes());",
            "once(() -> new SimpleDateFormat(\"y z\")).format(new Date(calls++ * 40_000_000_000L));",
            "once(() -> java.time.ZoneId.of(\"Europe/Paris\").getRules()).getOffset(java.time.LocalDateTime.of(2040 + calls++, 1, 1, 0, 0));",
            "kept = new IllegalStateException(TEXT);",
            "kept = List.of(1, 2, calls++).iterator();",
            "once(() -> Comparator.comparing(String::length).thenComparing(Comparator.reverseOrder())).compare(TEXT, TEXT);");

    private interface Request {
        long countHeldObjects();
    }

    private static Statements statements;

    @BeforeAll
    static void compile() throws Ungradable {
        statements = new Statements(
                MEMBERS, Stream.concat(LEAKING.stream(), BOUNDED.stream()).toList());
    }

    @AfterAll
    static void close() {
        statements.close();
    }

    private static long countAfterCalls(MembershipProtocol member, String statement) throws Throwable {
        PrintedOutput dropped = new PrintedOutput();
        try (dropped) {
            IntStream.range(0, CALLS).forEach(call -> statements.run(member, statement));
        }
        return (Long)
                Proxy.getInvocationHandler(member).invoke(member, Request.class.getMethods()[0], null);
    }

    private static long growth(String statement) throws Throwable {
        List<List<Long>> counts = new ArrayList<>();
        for (LoadedSubject subject : statements.inBothIsolations()) {
            MembershipProtocol member = RemoteMemberTest.member(subject);
            counts.add(List.of(countAfterCalls(member, statement), countAfterCalls(member, statement)));
        }
        assertThat(counts).containsOnly(counts.get(0));
        return counts.get(0).get(1) - counts.get(0).get(0);
    }

    @ParameterizedTest
    @FieldSource("LEAKING")
    void whatGrowsWithEachCallIsSeen(String statement) throws Throwable {
        assertThat(growth(statement)).isGreaterThanOrEqualTo(CALLS);
    }

    @ParameterizedTest
    @FieldSource("BOUNDED")
    void buffersAndCachesOfTheJdkDoNotCount(String statement) throws Throwable {
        assertThat(growth(statement)).isZero();
    }
}
