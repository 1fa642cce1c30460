package org.school.shelf;

import java.util.*;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.school.shelf.model.*;

interface Shelf extends Iterable<Book>, Comparable<Shelf> {
    void add(Book... books) throws Full;

    Optional<Book> lend(String title);

    Map<Book.Genre, Integer> counts();

    Stream<String> titles(Comparator<? super Book> order);

    void onLoan(Consumer<Book> listener);

    int size();

    default boolean isEmpty() { return size() == 0; }
}

class Full extends Exception {
    final int capacity;

    Full(int capacity) { this.capacity = capacity; }

    @Override
    public String getMessage() { return "only " + capacity + " fit"; }
}
