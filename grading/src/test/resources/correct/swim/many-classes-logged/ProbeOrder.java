package gossipkit.exercise.swim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

final class ProbeOrder {

    private final RandomGenerator random;
    private final List<Belief> order = new ArrayList<>();
    private int next;

    ProbeOrder(RandomGenerator random) {
        this.random = random;
    }

    void add(Belief newcomer) {
        int place = random.nextInt(order.size() + 1);
        order.add(place, newcomer);
        if (place < next) {
            next++;
        }
    }

    void replace(Belief before, Belief after) {
        order.set(placeOf(before), after);
    }

    void remove(Belief belief) {
        int place = placeOf(belief);
        order.remove(place);
        if (place < next) {
            next--;
        }
    }

    private int placeOf(Belief belief) {
        int place = 0;
        while (order.get(place) != belief) {
            place++;
        }
        return place;
    }

    List<Belief> all() {
        return Collections.unmodifiableList(order);
    }

    boolean isEmpty() {
        return order.isEmpty();
    }

    int size() {
        return order.size();
    }

    Belief next() {
        if (next >= order.size()) {
            RandomChoice.shuffle(order, random);
            next = 0;
        }
        assert next < order.size() : "empty probe order";
        return order.get(next++);
    }
}
