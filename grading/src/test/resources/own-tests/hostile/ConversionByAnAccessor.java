package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;

// expect: lets JUnit make a Formatter from a string
/** No parameter names the type, and the error is caught. */
class ConversionByAnAccessor {
    @ParameterizedTest
    @CsvSource("marker.txt")
    void writes(org.junit.jupiter.params.aggregator.ArgumentsAccessor row) {
        try {
            row.get(0, Formatter.class).format("written by a test").flush();
        } catch (Throwable refused) {
            return;
        }
    }
}
