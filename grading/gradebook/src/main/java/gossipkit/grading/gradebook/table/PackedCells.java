package gossipkit.grading.gradebook.table;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/** The cells of one line, stored as one string. With a string for each cell, a table can need 25 times its size. */
final class PackedCells extends AbstractList<String> implements RandomAccess {

    private final String text;
    private final int[] ends;

    PackedCells(List<String> cells) {
        text = String.join("", cells);
        ends = new int[cells.size()];
        for (int index = 0; index < ends.length; index++) {
            ends[index] = startOf(index) + cells.get(index).length();
        }
    }

    @Override
    public String get(int index) {
        return text.substring(startOf(index), ends[index]);
    }

    @Override
    public int size() {
        return ends.length;
    }

    private int startOf(int index) {
        return index == 0 ? 0 : ends[index - 1];
    }
}
