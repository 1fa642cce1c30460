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

class OuterTest {
    @Test void beside() { check(1); }

    @Nested @ParameterizedClass @CsvSource({"1, a", "3, b"}) class ByConstructor {
        final int kilos;
        ByConstructor(int kilos, String name) { this.kilos = kilos; }
        @Test void constructor() { check(kilos); }
        @Test void constructoragain() { check(kilos + 1); }
    }

    @ParameterizedClass @MethodSource("weights") record Parcel(int kilos) {
        static IntStream weights() { return IntStream.of(2, 3); }
        @Test void inrecord() { check(kilos); }
        @Test void inrecordagain() { check(kilos - 1); }
    }

    @Nested @ParameterizedClass @ValueSource(ints = {1, 3})
    @TestInstance(TestInstance.Lifecycle.PER_CLASS) @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    class Story {
        @Parameter int kilos;
        int loaded;
        @Test @Order(2) void unloads() { check(loaded); loaded = 0; }
        @Test @Order(1) void loads() { loaded = kilos; check(7); }
    }
}
