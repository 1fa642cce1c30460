package org.school.shelf;

import static org.assertj.core.api.Assertions.*;
import static org.junit.jupiter.api.Assertions.*;

import java.util.*;
import org.junit.jupiter.api.*;
import org.school.shelf.model.Book;

class LendingTest {
    static final WoodenShelf SHELF = new WoodenShelf(3);
    static final Book EMMA = ShelfContract.novel("Emma");

    @BeforeAll
    static void fill() throws Full { SHELF.add(ShelfContract.novel("Ulysses"), EMMA); }

    @Test
    void lendsTheBookItself() {
        assertSame(EMMA, SHELF.lend("Emma").get());
        assertTrue(EMMA.isLent());
    }

    @Test
    void sortsByAnyOrder() {
        assertThat(SHELF.titles(Comparator.comparing(Book::title))).containsExactly("Emma", "Ulysses");
    }

    @Nested
    class WithAListener {
        final List<Integer> sizes = new ArrayList<>();

        @BeforeEach
        void listen() { SHELF.onLoan(book -> sizes.add(SHELF.size())); }

        @Test
        void tellsOfEachLoan() {
            SHELF.lend("Emma");
            SHELF.lend("Dracula");
            assertEquals(List.of(2), sizes);
        }
    }

    @Test
    void anIteratorRemoves() {
        Iterator<Book> books = SHELF.iterator();
        books.next();
        books.remove();
        assertIterableEquals(List.of(EMMA), SHELF);
    }
}
