package gossipkit.grading.remote.host;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.remote.host.fields.FieldWatch;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The classes of this test stand for those of a submission. */
class FieldWatchTest {

    private static boolean isReading;

    private final FieldWatch watch = JdkInternals.newFieldWatch();
    private final Member member = new Member();

    private enum State {
        ALIVE,
        SUSPECT
    }

    private record Entry(State state, long incarnation, String note) {}

    private static final class Member {
        private final Detector helper = new Detector(this);
        private final Detector sameHelper = helper;
        private Object value;
        private int a;
        private int b;
        private int c;
        private int d;
    }

    private static final class Detector {
        private final Member owner;
        private final Map<Long, State> pending = new HashMap<>();

        Detector(Member owner) {
            this.owner = owner;
        }
    }

    /** Fails the test if the watch runs any of its methods. */
    private static final class Key implements Comparable<Key> {
        private final int number;

        Key(int number) {
            this.number = number;
        }

        @Override
        public int compareTo(Key other) {
            return unlessReading(number - other.number);
        }

        @Override
        public boolean equals(Object other) {
            return unlessReading(this == other);
        }

        @Override
        public int hashCode() {
            return unlessReading(System.identityHashCode(this));
        }

        @Override
        public String toString() {
            return unlessReading("a key");
        }
    }

    private static final class OwnList extends AbstractList<Integer> {
        private final int length = 2;

        @Override
        public Integer get(int index) {
            return unlessReading(index);
        }

        @Override
        public int size() {
            return unlessReading(length);
        }
    }

    private static final class OwnMap extends LinkedHashMap<Integer, Integer> {
        private static final long serialVersionUID = 1L;

        @Override
        public void forEach(BiConsumer<? super Integer, ? super Integer> action) {
            unlessReading(action);
        }

        @Override
        public Set<Map.Entry<Integer, Integer>> entrySet() {
            return unlessReading(super.entrySet());
        }
    }

    private static final class OwnQueue extends LinkedList<Integer> {
        private static final long serialVersionUID = 1L;

        @Override
        public Iterator<Integer> iterator() {
            return unlessReading(super.iterator());
        }
    }

    private static <T> T unlessReading(T result) {
        assertThat(isReading).as("the watch has run the submission's code").isFalse();
        return result;
    }

    private List<String> look() {
        isReading = true;
        try {
            return watch.changes(member, new TreeMap<>());
        } finally {
            isReading = false;
        }
    }

    private List<String> changesBy(Consumer<Member> call) {
        look();
        call.accept(member);
        return look();
    }

    private String change(Object before, Object after) {
        member.value = before;
        return String.join("\n", changesBy(_ -> member.value = after));
    }

    private String textOf(Object value) {
        return change(null, value).replace("value: null -> ", "");
    }

    @Test
    void theFirstValueOfAStaticFieldIsAChange() {
        watch.changes(member, new TreeMap<>());

        assertThat(watch.changes(member, new TreeMap<>(Map.of("Member.nextSeq", 1L, "Member.onlyRead", 0L))))
                .containsExactly("Member.nextSeq: unset -> 1");
    }

    @Test
    void aSharedHelpersFieldIsNamedOnce() {
        member.helper.pending.put(7L, State.ALIVE);

        assertThat(changesBy(_ -> member.sameHelper.pending.clear()))
                .containsExactly("helper.pending: {7=ALIVE} -> {}");
        assertThat(look()).isEmpty();
    }

    @Test
    void aLongValueShowsOnlyWhatDiffers() {
        Entry alive = new Entry(State.ALIVE, 0, "a note that is long");
        Entry suspect = new Entry(State.SUSPECT, 0, "a note that is long");
        List<Integer> numbers = IntStream.range(0, 30).boxed().toList();

        assertThat(change(Map.of(1, alive, 2, alive), Map.of(1, alive, 2, suspect)))
                .isEqualTo("value: {2=(state=ALIVE), ...} -> {2=(state=SUSPECT), ...}");
        assertThat(change(new ArrayDeque<>(numbers), new ArrayDeque<>(numbers.subList(1, 30))))
                .isEqualTo("value: [0, ...] -> [...]");
        assertThat(change("x".repeat(80) + "a", "x".repeat(80) + "b")).endsWith("xa\" -> ...xxxxxxxxxxxxb\"");
    }

    @Test
    void manyChangesEndInAListOfNames() {
        List<String> changes = changesBy(_ -> {
            member.value = 1;
            member.a = member.b = member.c = member.d = 2;
        });

        assertThat(changes).containsExactly("value: null -> 1", "a: 0 -> 2", "b: 0 -> 2", "also changed: c, d");
    }

    @Test
    void neitherHashOrderNorAnIdentityHashShows() {
        List<Key> keys = List.of(new Key(10), new Key(9), new Key(2));
        String sorted = "{Key(number=2), Key(number=9), Key(number=10)}";

        assertThat(textOf(new HashSet<>(keys))).isEqualTo(sorted);
        assertThat(textOf(Set.copyOf(keys))).isEqualTo(sorted);
        assertThat(textOf(new PriorityQueue<>(keys))).isEqualTo(sorted);
        assertThat(textOf(Collections.synchronizedSet(new TreeSet<>(keys)))).isEqualTo(sorted);
        assertThat(textOf(List.of(new Object(), (Runnable) () -> {}))).isEqualTo("[<object>, <lambda>]");
    }

    @Test
    void noMethodOfTheSubmissionRunsInsideACollection() {
        OwnMap map = new OwnMap();
        map.put(1, 2);
        TreeSet<Key> tree = new TreeSet<>(List.of(new Key(1), new Key(2)));

        assertThat(textOf(map)).isEqualTo("{1=2}");
        assertThat(textOf(Collections.unmodifiableMap(map))).isEqualTo("{1=2}");
        assertThat(textOf(Collections.unmodifiableList(new OwnList()))).isEqualTo("OwnList(length=2)");
        assertThat(textOf(new OwnList().subList(0, 1))).isEqualTo("<object>");
        assertThat(textOf(new OwnQueue())).isEqualTo("OwnQueue()");
        assertThat(textOf(tree.headSet(new Key(2)))).isEqualTo("<object>");
    }

    @Test
    void aHugeFieldIsLeftOutAndACycleEnds() {
        List<Object> cycle = new ArrayList<>();
        cycle.add(cycle);

        assertThat(changesBy(_ -> {
                    member.value = new int[1_000_000];
                    member.a = 1;
                }))
                .containsExactly("a: 0 -> 1");
        assertThat(textOf(cycle)).isEqualTo("[[[[[[...]]]]]]");
        assertThat(textOf(member.helper.owner)).isEqualTo("this");
    }
}
