package gossipkit.exercise.sets;

import static org.junit.jupiter.api.Assertions.*;
import java.util.*;
import org.junit.jupiter.api.Test;
class FuzzTest {
    private final Random rnd = new Random();
    @Test void fuzzCounter() {
        ReplicatedSet a = new ReplicatedSet("a");
        int expected = 0;
        for (int i = 0; i < 50; i++) {
            if (rnd.nextBoolean()) { a.increment(); expected++; } else { a.decrement(); expected--; }
            assertEquals(expected, a.counter());
        }
    }
    @Test void addWins() {
        ReplicatedSet a = new ReplicatedSet("a"), b = new ReplicatedSet("b");
        String item = UUID.randomUUID().toString();
        a.add(item); b.merge(a.state()); a.remove(item); b.add(item); a.merge(b.state());
        assertEquals(Set.of(item), a.elements());
    }
}
