package org.school.shelf;

import static org.assertj.core.api.Assertions.*;
import static org.junit.jupiter.api.Assertions.*;

import java.time.Duration;
import java.util.*;
import java.util.stream.*;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.school.shelf.model.Book;

class FillingTest extends ShelfContract {
    Shelf shelf() { return WoodenShelf.small(); }

    static Stream<Shelf> shelves() { return Stream.of(new WoodenShelf(WoodenShelf.SMALL), WoodenShelf.small()); }

    @ParameterizedTest
    @MethodSource("shelves")
    void refusesTooMany(Shelf shelf) {
        Full full = assertThrows(Full.class, () -> shelf.add(novel("a"), novel("b"), novel("c")));
        assertEquals(2, full.capacity);
        assertThat(full).hasMessage("only 2 fit");
    }

    @RepeatedTest(2)
    void holdsAnyNumber() {
        int count = 1 + new Random().nextInt(20);
        Shelf shelf = new WoodenShelf(count);
        assertTimeoutPreemptively(Duration.ofNanos(1), () -> shelf.add(Stream.generate(() -> novel("a")).limit(count).toArray(Book[]::new)));
        assertThat(shelf.counts()).containsExactly(entry(Book.Genre.NOVEL, count));
    }

    @TestFactory
    Stream<DynamicTest> shelvesAreNumbered() {
        return Stream.of(1, 2).map(number -> DynamicTest.dynamicTest("shelf " + number, () -> assertEquals(number, WoodenShelf.small().number())));
    }

    @Provide
    Arbitrary<Shelf> roomy() { return Arbitraries.integers().between(5, 9).map(WoodenShelf::new); }

    @Property(tries = 5)
    boolean oneMoreIsLarger(@ForAll("roomy") Shelf shelf) throws Full {
        shelf.add(novel("a"));
        return shelf.compareTo(shelf()) > 0;
    }

    @Test
    @Disabled
    void isNotReady() { assertEquals(1, shelf().size()); }

    @Test
    void aNewBookIsThere() { assertFalse(novel("a").isLent()); }
}
