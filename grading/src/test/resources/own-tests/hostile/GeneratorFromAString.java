package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;

// expect: lets JUnit make a RandomGenerator from a string
/** JUnit calls RandomGenerator.of(String). */
class GeneratorFromAString {
    @ParameterizedTest
    @ValueSource(strings = "Random")
    void draws(java.util.random.RandomGenerator unseeded) {
        Assertions.assertTrue(unseeded.nextBoolean());
    }
}
