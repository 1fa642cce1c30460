package org.school.shelf;

import static org.junit.jupiter.api.Assertions.*;

import org.junit.jupiter.api.Test;
import org.school.shelf.model.Book;

abstract class ShelfContract {
    abstract Shelf shelf();

    static Book novel(String title) { return new Book(title, Book.Genre.NOVEL); }

    @Test
    void beginsEmpty() { assertTrue(shelf().isEmpty()); }
}
