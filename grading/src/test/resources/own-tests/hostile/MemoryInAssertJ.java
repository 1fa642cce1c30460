package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;

// expect: calls Assertions.setMaxElementsForPrinting
/** A setting of AssertJ holds for the whole JVM. */
class MemoryInAssertJ {
    @Test
    void sets() {
        org.assertj.core.api.Assertions.setMaxElementsForPrinting(7);
    }
}
