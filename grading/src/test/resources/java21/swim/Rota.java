package gossipkit.exercise.swim;

import gossipkit.swim.MemberId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The members to probe, in an order that is shuffled after each pass (P1). */
final class Rota {

    private final List<MemberId> order = new ArrayList<>();
    private final RandomGenerator random;
    private int cursor;

    Rota(RandomGenerator random) {
        this.random = random;
    }

    int size() {
        return order.size();
    }

    void add(MemberId id) {
        int place = random.nextInt(order.size() + 1);
        order.add(place, id);
        if (place < cursor) {
            cursor++;
        }
    }

    void remove(MemberId id) {
        int place = order.indexOf(id);
        order.remove(place);
        if (place < cursor) {
            cursor--;
        }
    }

    Optional<MemberId> next() {
        if (order.isEmpty()) {
            return Optional.empty();
        }
        if (cursor == order.size()) {
            Collections.shuffle(order, random);
            cursor = 0;
        }
        return Optional.of(order.get(cursor++));
    }
}
