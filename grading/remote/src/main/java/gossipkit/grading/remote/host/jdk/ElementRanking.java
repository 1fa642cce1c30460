package gossipkit.grading.remote.host.jdk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.ToIntFunction;

/**
 * The elements of a hash table in a repeatable order: by rank (a scrambled hash code), then by their text. Each loop
 * over the table needs a ranking, and sorting takes over twenty times as long as the loop in plain Java. So a ranking
 * reuses the previous one for the elements that both have.
 */
final class ElementRanking {

    static final ElementRanking NONE = new ElementRanking();

    private static final int REUSED_SIZE_MIN = 32;

    /** An element is ranked anew if this many of its neighbours in the table were removed. */
    private static final int LOOKAHEAD = 8;

    private static final int ABSENT = -1;

    /** The elements in the table's own order. */
    private final Object[] elements;

    /** Sorted keys, each with a rank in its upper half, and an index into the elements in its lower half. */
    private final long[] keys;

    private final boolean hasFixedRanks;

    private ElementRanking() {
        elements = new Object[0];
        keys = new long[0];
        hasFixedRanks = true;
    }

    /** Elements that {@code previous} has too keep their ranks and stay sorted. Only the others are ranked. */
    ElementRanking(Object[] elements, ToIntFunction<Object> rank, ElementRanking previous) {
        this.elements = elements;
        this.keys = new long[elements.length];
        ElementRanking reusable = elements.length < REUSED_SIZE_MIN ? NONE : previous;
        int[] movedTo = new int[reusable.elements.length];
        Arrays.fill(movedTo, ABSENT);
        // Keys of new elements fill the array from its end, and reused keys from its start.
        int firstNew = keys.length;
        int cursor = 0;
        boolean allByIdentity = true;
        for (int index = 0; index < elements.length; index++) {
            int found = reusable.find(elements[index], cursor);
            if (found == ABSENT) {
                keys[--firstNew] = key(rank.applyAsInt(elements[index]), index);
                allByIdentity = allByIdentity && RepeatableHashes.kindOf(elements[index]) == HashKind.IDENTITY;
            } else {
                movedTo[found] = index;
                cursor = found + 1;
            }
        }
        this.hasFixedRanks = allByIdentity;
        int reused = 0;
        for (long key : reusable.keys) {
            if (movedTo[indexIn(key)] != ABSENT) {
                keys[reused++] = key(rankIn(key), movedTo[indexIn(key)]);
            }
        }
        // With two sorted runs, the second call only merges.
        Arrays.sort(keys, firstNew, keys.length);
        Arrays.sort(keys);
    }

    private int find(Object element, int from) {
        for (int index = from; index < Math.min(elements.length, from + LOOKAHEAD); index++) {
            if (elements[index] == element) {
                return index;
            }
        }
        return ABSENT;
    }

    /** Only ranks from identity hash codes can be reused: they never change, and cost the submission no steps. */
    boolean isWorthKeeping() {
        return hasFixedRanks && elements.length >= REUSED_SIZE_MIN;
    }

    @SuppressWarnings("unchecked")
    <E> List<E> toList() {
        List<E> sorted = new ArrayList<>(keys.length);
        int firstOfRank = 0;
        for (int next = 1; next <= keys.length; next++) {
            sorted.add((E) elements[indexIn(keys[next - 1])]);
            if (next == keys.length || rankIn(keys[next]) != rankIn(keys[firstOfRank])) {
                if (next - firstOfRank > 1) {
                    sorted.subList(firstOfRank, next).sort(Comparator.comparing(Objects::toString));
                }
                firstOfRank = next;
            }
        }
        return sorted;
    }

    private static long key(int rank, int index) {
        return (long) rank << Integer.SIZE | index;
    }

    private static int rankIn(long key) {
        return (int) (key >> Integer.SIZE);
    }

    private static int indexIn(long key) {
        return (int) key;
    }
}
