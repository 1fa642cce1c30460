package org.school.shelf;

import java.util.*;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.school.shelf.model.Book;

/** A secret remark of the instructor. */
class WoodenShelf implements Shelf {
    static final int SMALL = 2;
    private static int made;

    private final int number = ++made;
    private final List<Book> secretBooks = new ArrayList<>();
    private final int capacity;
    private Consumer<Book> listener = book -> {};

    WoodenShelf(int capacity) { this.capacity = capacity; }

    static WoodenShelf small() { return new WoodenShelf(SMALL); }

    int number() { return number; }

    public void add(Book... books) throws Full {
        if (size() + books.length > capacity) {
            throw new Full(capacity);
        }
        secretBooks.addAll(List.of(books));
    }

    public Optional<Book> lend(String title) {
        Optional<Book> found = secretSearch(title);
        found.ifPresent(Book::lend);
        found.ifPresent(listener);
        return found;
    }

    private Optional<Book> secretSearch(String title) {
        return secretBooks.stream().filter(book -> book.title().equals(title)).findFirst();
    }

    public Map<Book.Genre, Integer> counts() {
        Map<Book.Genre, Integer> counts = new HashMap<>();
        for (Book book : secretBooks) {
            counts.merge(book.genre(), 1, Integer::sum);
        }
        return counts;
    }

    public Stream<String> titles(Comparator<? super Book> order) {
        return secretBooks.stream().sorted(order).map(Book::title);
    }

    public void onLoan(Consumer<Book> listener) { this.listener = listener; }

    public int size() { return secretBooks.size(); }

    public Iterator<Book> iterator() { return secretBooks.iterator(); }

    public int compareTo(Shelf other) { return Integer.compare(size(), other.size()); }
}
