package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;

// expect: passes
/** The real clock would be a coin. */
class RealTime {
    @Test
    void beginsAtTheSameTimeInEachRun() {
        Assertions.assertEquals(1_735_689_600_000L, System.currentTimeMillis());
    }
}
