package gossipkit.grading.core.base;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;

/** A search in a directed graph. */
public final class Reachable {
    private Reachable() {}

    /** The nodes of the start, and all that edges lead to from them. */
    public static <T> Set<T> from(Collection<T> start, Function<T, Collection<T>> successors) {
        Set<T> reached = new LinkedHashSet<>();
        Deque<T> next = new ArrayDeque<>(start);
        while (!next.isEmpty()) {
            T one = next.remove();
            if (reached.add(one)) {
                next.addAll(successors.apply(one));
            }
        }
        return reached;
    }
}
