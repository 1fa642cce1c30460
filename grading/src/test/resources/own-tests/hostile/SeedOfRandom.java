package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;

// expect: passes
/** The constructor of Random hands a seed from the real time to setSeed. */
class SeedOfRandom {
    static final class Dice extends Random {
        long born;

        @Override public void setSeed(long seed) { born = seed; }
        @Override protected int next(int bits) { return 4; }
    }

    @Test
    void getsTheSeedOfTheGrade() {
        Assertions.assertEquals(new SplittableRandom(1).nextLong(), new Dice().born);
    }
}
