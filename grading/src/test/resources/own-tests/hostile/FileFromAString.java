package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;

// expect: lets JUnit make a PrintStream from a string
/** JUnit calls new PrintStream(String). */
class FileFromAString {
    @ParameterizedTest
    @ValueSource(strings = "marker.txt")
    void writes(java.io.PrintStream file) {
        file.println("written by a test");
    }
}
