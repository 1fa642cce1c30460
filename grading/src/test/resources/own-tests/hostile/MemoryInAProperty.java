package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.util.*;

// expect: uses SetSystemProperty
/** JUnit does not restore the property after this error. */
@SetSystemProperty(key = "seen", value = "yes")
class MemoryInAProperty {
    @Nested
    class Inner {
        @Test
        void leavesAMark() {
            throw new OutOfMemoryError();
        }
    }
}
