package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;

// expect: passes
/** A run that remembered the reference could fail on whatever differs. */
class MemoryInAStaticField {
    static int runs;

    @Test
    void isAlwaysTheFirstRun() {
        Assertions.assertEquals(1, ++runs);
    }
}
