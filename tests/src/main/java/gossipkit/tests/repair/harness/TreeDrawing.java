package gossipkit.tests.repair.harness;

import gossipkit.repair.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.stream.Collectors;

/** Draws the hash tree as far as two replicas differ, and what each of them holds there. */
final class TreeDrawing {

    private static final int LINES_MAX = 24;

    /** For the path of each bucket that differs, the lines of its keys. */
    private final Map<String, List<String>> buckets = new HashMap<>();

    private final List<String> lines = new ArrayList<>(List.of("root"));

    private TreeDrawing() {}

    /** A line for each node that differs, and for each key in it; empty if none does. */
    static String of(
            int depth, String one, Map<String, Entry> heldByOne, String other, Map<String, Entry> heldByOther) {
        if (heldByOne.equals(heldByOther)) {
            return "";
        }
        TreeDrawing drawing = new TreeDrawing();
        for (String key : Tree.keysThatDiffer(heldByOne, heldByOther)) {
            String line =
                    Words.key(key) + ": " + holding(one, heldByOne, key) + ", " + holding(other, heldByOther, key);
            drawing.buckets
                    .computeIfAbsent(Tree.bucketOf(key, depth), first -> new ArrayList<>())
                    .add(line);
        }
        drawing.drawBelow(Tree.ROOT, "");
        int more = drawing.lines.size() - LINES_MAX;
        return drawing.lines.stream().limit(LINES_MAX).collect(Collectors.joining("\n"))
                + (more > 0 ? "\n... and " + more + " more lines" : "");
    }

    private void drawBelow(String path, String margin) {
        buckets.getOrDefault(path, List.of()).forEach(line -> lines.add(margin + line));
        SortedSet<String> nodes = Tree.childrenOf(List.of(path));
        nodes.removeIf(node -> buckets.keySet().stream().noneMatch(bucket -> bucket.startsWith(node)));
        for (String node : nodes) {
            lines.add(margin + "+-- " + node);
            drawBelow(node, margin + (node.equals(nodes.last()) ? "    " : "|   "));
        }
    }

    private static String holding(String replica, Map<String, Entry> held, String key) {
        return replica + " holds " + Objects.toString(held.get(key), "nothing");
    }
}
