package post;

import static org.junit.jupiter.api.Assertions.*;
import static post.Weights.check;

import java.util.*;
import java.util.stream.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.extension.*;
import org.junit.jupiter.api.parallel.*;
import org.junit.jupiter.api.util.*;
import org.junit.jupiter.params.*;
import org.junit.jupiter.params.provider.*;

/** What JUnit 6 has added or changed. */
class SixTest {
    record Load(int kilos) { static Load of(CharSequence text) { return new Load(text.length()); } }
    static Stream<Arguments> lists() { return Stream.of(Arguments.argumentsFrom(List.of(1, 1)), Arguments.argumentSetFrom("heavy", List.of(1, 2))); }

    @ParameterizedTest @CsvSource("""
            1
            2
            3
            """) void blockasvalue(int kilos) { check(kilos); }
    @ParameterizedTest @CsvSource(delimiter = '#', commentCharacter = '%', textBlock = """
            % 1
            2 # 'a\tb'
            """) void comment(int kilos, String name) { check(kilos); }
    @ParameterizedTest @ValueSource(strings = "a\nc") void charsequence(Load load) { check(load.kilos()); }
    @ParameterizedTest @MethodSource("lists") void fromlists(int one, int other) { check(one + other); }
    @ParameterizedTest @EmptySource void emptyiterator(Iterator<?> none) { check(none.hasNext() ? 2 : 1); }
    @ParameterizedTest @EmptySource(type = List.class) void emptytype(Collection<?> none) { check(none instanceof List ? 2 : 1); }
    @Test @DefaultLocale("de-DE") void locale() { check("%.1f".formatted(0.5).equals("0,5") ? 1 : 2); }
    @Test @DefaultTimeZone("GMT+02:00") void zone() { check(new Date(0).toString().contains("02:00:00") ? 2 : 1); }
    @Test void trimmed() {
        if (new Scale().price(1) != 2) {
            AssertionFailureBuilder.assertionFailure().trimStacktrace(SixTest.class).retainStackTraceElements(0).buildAndThrow();
        }
    }

    @TestFactory DynamicNode configured() {
        DynamicTest test = DynamicTest.dynamicTest(it -> it.displayName("two").executionMode(ExecutionMode.CONCURRENT).executable(() -> check(2)));
        return DynamicContainer.dynamicContainer(it -> it.displayName("all").children(test));
    }

    @Nested @TestMethodOrder(MethodOrderer.OrderAnnotation.class) class Ordered {
        @Nested @TestInstance(TestInstance.Lifecycle.PER_CLASS) class Inherits {
            int loaded;
            @Test @Order(2) void after() { check(loaded); }
            @Test @Order(1) void before() { loaded = 2; check(7); }
        }

        @Nested @TestMethodOrder(MethodOrderer.Default.class) class Reverts {
            @Test void reverted() { check(1); }
        }
    }
}
