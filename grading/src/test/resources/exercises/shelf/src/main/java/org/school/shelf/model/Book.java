package org.school.shelf.model;

/** A plain class that changes, and has no equals. */
public class Book {
    public enum Genre { NOVEL, POEM }

    private final String title;
    private final Genre genre;
    private boolean lent;

    public Book(String title, Genre genre) {
        this.title = title;
        this.genre = genre;
    }

    public String title() { return title; }

    public Genre genre() { return genre; }

    public boolean isLent() { return lent; }

    public void lend() { lent = true; }
}
