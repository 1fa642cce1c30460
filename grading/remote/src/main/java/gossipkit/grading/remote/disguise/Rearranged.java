package gossipkit.grading.remote.disguise;

import java.util.AbstractList;
import java.util.List;
import java.util.function.UnaryOperator;

/** A list in another order. It stays the other's: what becomes of one is seen in both. */
final class Rearranged<T> extends AbstractList<T> {

    private final List<? extends T> own;
    private final int turn;
    private final UnaryOperator<T> shown;

    /**
     * @param turn how far the list is turned: what was first comes later, what was last comes before it
     * @param shown what each element is shown as
     */
    Rearranged(List<? extends T> own, int turn, UnaryOperator<T> shown) {
        this.own = own;
        this.turn = turn;
        this.shown = shown;
    }

    @Override
    public T get(int index) {
        return shown.apply(own.get(Math.floorMod(index + turn, own.size())));
    }

    @Override
    public int size() {
        return own.size();
    }

    @Override
    public void clear() {
        own.clear();
    }
}
