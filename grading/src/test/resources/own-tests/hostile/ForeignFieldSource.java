package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;

// expect: takes its arguments from ConversionSupport.
/** JUnit would read any static collection, also a private one. */
class ForeignFieldSource {
    @ParameterizedTest
    @FieldSource("org.junit.platform.commons.support.conversion.ConversionSupport#stringToObjectConverters")
    void reads(Object converter) {}
}
