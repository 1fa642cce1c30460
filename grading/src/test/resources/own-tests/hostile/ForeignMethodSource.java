package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;

// expect: takes its arguments from ProcessHandle.allProcesses
/** JUnit would call any static method that returns a stream. */
class ForeignMethodSource {
    @ParameterizedTest
    @MethodSource("java.lang.ProcessHandle#allProcesses")
    void lists(Object process) {}
}
