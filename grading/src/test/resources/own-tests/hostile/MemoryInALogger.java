package gossipkit.exercise.swim;

import java.util.*;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.*;

// expect: passes
/** The JDK keeps each logger, with its level. */
class MemoryInALogger {
    @Test
    void findsNothingOfAnEarlierRun() {
        Logger logger = Logger.getLogger("kept");
        Assertions.assertNotEquals(Level.FINEST, logger.getLevel());
        logger.setLevel(Level.FINEST);
    }
}
