package library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.*;
import org.junit.jupiter.api.Test;

class ShelfTest {
    @Test
    void aBookTakesRoom() {
        Shelf shelf = new Shelf();
        shelf.put("Emma");
        assertEquals(2, shelf.room());
    }

    @Test
    void aBookIsListed() {
        Shelf shelf = new Shelf();
        shelf.put("Emma");
        ArrayList<String> titles = shelf.titles();
        assertEquals(List.of("Emma"), titles);
    }
}
