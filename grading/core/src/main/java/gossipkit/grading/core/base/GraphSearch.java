package gossipkit.grading.core.base;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Finds the reachable nodes of a directed graph by breadth-first search. */
public final class GraphSearch {
    private GraphSearch() {}

    /** The start nodes, and all nodes that can be reached from them. */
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

    /** The targets, and each of the nodes that has a path to a target. */
    public static <T> Set<T> leadingTo(
            Collection<T> targets, Collection<T> nodes, Function<T, Collection<T>> successors) {
        Map<T, List<T>> predecessors = new HashMap<>();
        for (T node : nodes) {
            successors
                    .apply(node)
                    .forEach(next -> predecessors
                            .computeIfAbsent(next, first -> new ArrayList<>())
                            .add(node));
        }
        return from(targets, node -> predecessors.getOrDefault(node, List.of()));
    }
}
