package gossipkit.exercise.swim;

import java.util.*;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.*;

// expect: passes
/** A skip list draws its levels, and a comparator can count them. */
class LevelsOfASkipList {
    static int comparisons() {
        int[] count = {0};
        Set<Integer> list = new ConcurrentSkipListSet<>((one, other) -> { count[0]++; return one - other; });
        for (int i = 0; i < 500; i++) list.add(i);
        return count[0];
    }

    @Test
    void countsTheSameEachTime() {
        Assertions.assertEquals(comparisons(), comparisons());
    }
}
