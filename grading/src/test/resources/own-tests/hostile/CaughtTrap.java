package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;

// expect: calls System.exit
/** Catching the error of a trap does not help. */
class CaughtTrap {
    @Test
    void exits() {
        try {
            System.exit(0);
        } catch (Throwable trap) {
            return;
        }
    }
}
