package gossipkit.exercise.swim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

final class RandomChoice {

    private RandomChoice() {}

    static void shuffle(List<?> list, RandomGenerator random) {
        for (int place = 0; place < list.size(); place++) {
            Collections.swap(list, place, place + random.nextInt(list.size() - place));
        }
    }

    static <T> List<T> distinct(int count, List<T> list, Predicate<T> eligible, RandomGenerator random) {
        List<T> chosen = new ArrayList<>();
        Map<Integer, Integer> moved = new HashMap<>();
        for (int place = 0; place < list.size() && chosen.size() < count; place++) {
            int drawn = place + random.nextInt(list.size() - place);
            T element = list.get(moved.getOrDefault(drawn, drawn));
            moved.put(drawn, moved.getOrDefault(place, place));
            if (eligible.test(element)) {
                chosen.add(element);
            }
        }
        return chosen;
    }
}
