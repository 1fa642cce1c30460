package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;

// expect: lets JUnit make a Class from a string
/** JUnit would load any class. */
class ClassFromAString {
    @ParameterizedTest
    @ValueSource(strings = "java.io.FileOutputStream")
    void loads(Class<?> type) {}
}
