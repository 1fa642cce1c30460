package library;

import java.util.*;

public class Shelf {
    private final ArrayList<String> titles = new ArrayList<>();

    public void put(String title) {
        titles.add(title);
    }

    public int room() {
        return 3 - titles.size();
    }

    public ArrayList<String> titles() {
        return new ArrayList<>(titles);
    }
}
