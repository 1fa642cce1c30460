package gossipkit.grading.remote.host.jdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A plain sort is the oracle. */
class ElementRankingTest {

    @Test
    void aRankingThatReusesTheLastOneEqualsAPlainSort() {
        Random random = new Random(1);
        Map<Object, Integer> ranks = new IdentityHashMap<>();
        Set<Object> table = new HashSet<>();
        ElementRanking last = ElementRanking.NONE;
        for (int round = 0; round < 300; round++) {
            for (int added = random.nextInt(12); added > 0; added--) {
                Object element = new Object();
                ranks.put(element, random.nextInt(-200, 200));
                table.add(element);
            }
            int oneIn = round % 50 == 49 ? 2 : 100;
            table.removeIf(element -> random.nextInt(oneIn) == 0);
            List<Object> expected = new ArrayList<>(table);
            expected.sort(Comparator.<Object>comparingInt(ranks::get).thenComparing(Object::toString));

            last = new ElementRanking(table.toArray(), ranks::get, last);

            assertThat(last.toList()).isEqualTo(expected);
        }
        assertThat(last.isWorthKeeping()).isTrue();
    }

    @Test
    void ranksThatMayChangeAreNotKept() {
        Object[] lists = lists(100).toArray();

        assertThat(new ElementRanking(lists, Object::hashCode, ElementRanking.NONE).isWorthKeeping())
                .isFalse();
    }

    private static List<List<Integer>> lists(int size) {
        return new Random(1).ints(size).mapToObj(List::of).toList();
    }
}
