package post;

import static org.junit.jupiter.api.Assertions.*;
import static post.Weights.check;

import java.util.*;
import java.util.stream.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.extension.*;
import org.junit.jupiter.params.*;
import org.junit.jupiter.params.aggregator.*;
import org.junit.jupiter.params.converter.*;
import org.junit.jupiter.params.provider.*;

@ParameterizedClass
@ValueSource(ints = {1, 2, 3})
class FieldsTest {
    @Parameter int kilos;
    static int prepared;

    @BeforeParameterizedClassInvocation static void prepare(int kilos) { prepared = kilos; }
    @AfterParameterizedClassInvocation(injectArguments = false) static void clear() { prepared = 0; }

    @Test void field() { check(kilos); }
    @Test void beforeinvocation() { check(prepared + 1); }
    @Test void constant() { check(7); }
    @RepeatedTest(2) void repeatedinclass(RepetitionInfo info) { check(kilos * info.getCurrentRepetition()); }
    @ParameterizedTest @ValueSource(ints = {0, 10}) void rowsinclass(int more) { check(kilos + more); }
    @TestFactory Stream<DynamicTest> factoryinclass() { return Stream.of(DynamicTest.dynamicTest("one", () -> check(kilos))); }

    @Nested class Inner {
        @Test void nestedinclass() { check(kilos); }
        @Test void nestedconstant() { check(7); }
    }

    @Nested @ParameterizedClass @ValueSource(ints = {1, 5}) class Twice {
        @Parameter int factor;
        @Test void classinclass() { check(kilos * factor); }
        @Test void innerargument() { check(factor); }
    }
}
