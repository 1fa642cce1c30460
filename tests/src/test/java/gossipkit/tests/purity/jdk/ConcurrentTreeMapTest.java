package gossipkit.tests.purity.jdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The substitutes answer as the skip lists of the JDK do. */
class ConcurrentTreeMapTest {

    private static final int RUNS = 300;
    private static final int CALLS = 80;
    private static final int KEYS = 12;

    private static final List<BiFunction<ConcurrentNavigableMap<Integer, Integer>, Integer, Object>> ON_MAPS = List.of(
            (map, key) -> map.put(key, 1),
            (map, key) -> map.put(key, key),
            (map, key) -> map.put(1, key),
            (map, key) -> map.putIfAbsent(key, 2),
            (map, key) -> map.merge(key, 3, Integer::sum),
            (map, key) -> map.computeIfAbsent(key, absent -> map.put(absent + 1, 4)),
            (map, key) -> map.computeIfPresent(key, (present, value) -> value > 3 ? null : value + 1),
            (map, key) -> map.remove(key, 1),
            (map, key) -> map.replace(key, 5) + " " + map.replace(key, 5, 6),
            (map, key) -> map.get(key) + " " + map.floorEntry(key) + map.higherKey(key) + map.firstKey(),
            (map, key) -> map.headMap(key).pollLastEntry(),
            (map, key) -> map.tailMap(key, false).put(5, 5),
            (map, key) -> map.descendingMap().subMap(9, key).headMap(4, true).toString(),
            (map, key) -> map.values().removeIf(value -> value.equals(key)),
            (map, key) -> map.entrySet().remove(Map.entry(key, 1)) + " "
                    + map.entrySet().contains(Map.entry(key, 2)),
            (map, key) -> map.entrySet().iterator().next().setValue(key),
            (map, key) -> map.keySet().add(key),
            (map, key) -> map.descendingKeySet().remove(key),
            (map, key) -> changeWhileIterating(map.entrySet().iterator(), () -> map.put(key, 7)),
            (map, key) -> changeWhileIterating(map.values().iterator(), () -> map.remove(key)),
            (map, key) ->
                    map.keySet().stream().map(one -> map.remove(one + key)).toList(),
            ConcurrentTreeMapTest::removeInForEach);

    private static final List<BiFunction<NavigableSet<Integer>, Integer, Object>> ON_SETS = List.of(
            (set, key) -> set.add(key),
            (set, key) -> set.addAll(List.of(key, key + 2)),
            (set, key) -> set.removeAll(Arrays.asList(key, 3)),
            (set, key) -> set.contains(key) + " " + set.lower(key) + set.ceiling(key) + set.last(),
            (set, key) -> set.tailSet(key).add(6),
            (set, key) -> set.subSet(2, false, key, true).pollFirst(),
            (set, key) -> changeWhileIterating(set.descendingIterator(), () -> set.add(key)));

    private static Object changeWhileIterating(Iterator<?> iterator, Supplier<Object> change) {
        List<Object> seen = new ArrayList<>();
        while (iterator.hasNext()) {
            seen.add(iterator.next());
            if (seen.size() == 2) {
                iterator.remove();
            }
            change.get();
        }
        return seen;
    }

    private static Object removeInForEach(Map<Integer, Integer> map, Integer distance) {
        List<Object> removed = new ArrayList<>();
        map.forEach((key, value) -> removed.add(map.remove(key + distance)));
        return removed;
    }

    private static <T> List<String> transcript(T collection, List<BiFunction<T, Integer, Object>> calls, int seed) {
        Random random = new Random(seed);
        List<String> transcript = new ArrayList<>();
        for (int i = 0; i < CALLS; i++) {
            int call = random.nextInt(calls.size());
            int key = random.nextInt(KEYS + 1);
            Object answer;
            try {
                answer = calls.get(call).apply(collection, key == KEYS ? null : key);
            } catch (RuntimeException e) {
                answer = e.getClass();
            }
            transcript.add("call " + call + " with " + key + ": " + answer + ", then " + collection);
        }
        return transcript;
    }

    @Test
    void aMapGivesTheAnswersOfASkipList() {
        IntStream.range(0, RUNS)
                .forEach(seed -> assertThat(transcript(new ConcurrentTreeMap<>(), ON_MAPS, seed))
                        .containsExactlyElementsOf(transcript(new ConcurrentSkipListMap<>(), ON_MAPS, seed)));
    }

    @Test
    void aSetGivesTheAnswersOfASkipList() {
        IntStream.range(0, RUNS)
                .forEach(seed -> assertThat(transcript(new ConcurrentTreeSet<>(), ON_SETS, seed))
                        .containsExactlyElementsOf(transcript(new ConcurrentSkipListSet<>(), ON_SETS, seed)));
    }

    @Test
    void theyHaveAllMethodsAndConstructorsOfJava17() {
        assertThat(signatures(ConcurrentTreeMap.class)).containsAll(signatures(ConcurrentSkipListMap.class));
        assertThat(signatures(ConcurrentTreeSet.class)).containsAll(signatures(ConcurrentSkipListSet.class));
    }

    private static List<String> signatures(Class<?> type) {
        return Stream.concat(
                        Stream.of(type.getConstructors()).map(ConcurrentTreeMapTest::parameters),
                        Stream.of(type.getMethods())
                                .map(method ->
                                        method.getReturnType().getSimpleName().replace("SkipList", "Tree") + " "
                                                + method.getName() + parameters(method)))
                .toList();
    }

    private static String parameters(Executable executable) {
        return Arrays.toString(executable.getParameterTypes());
    }
}
