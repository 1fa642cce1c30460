package gossipkit.exercise.sets;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.sets.*;
import java.util.*;
import org.junit.jupiter.api.*;
class ShuffleTest {
    @RepeatedTest(value = 5, name = "round {currentRepetition}")
    void anyOrder(RepetitionInfo info) {
        var a = new ReplicatedSet("a");
        List<SetState> deltas = new ArrayList<>();
        for (int i = 0; i < 6; i++) deltas.add(a.add("e" + i % 4));
        deltas.add(a.remove("e1"));
        Collections.shuffle(deltas, new Random(info.getCurrentRepetition()));
        var b = new ReplicatedSet("b");
        for (SetState d : deltas) b.merge(d);
        System.out.printf("round %d: %s%n", info.getCurrentRepetition(), b.state());
        assertEquals(a.state(), b.state());
    }
}
