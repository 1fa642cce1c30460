package gossipkit.mutants;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A hunk as it is written, without its {@code @@} line.
 *
 * @param lines each with its sign: a space for context, {@code -} for what goes, {@code +} for what comes
 */
record Hunk(List<String> lines) {

    private static final Predicate<String> IS_CONTEXT = line -> !line.startsWith("-") && !line.startsWith("+");

    /** The file's lines that it is about, without their signs. */
    List<String> before() {
        return without("+");
    }

    /** What stands there afterwards. */
    List<String> after() {
        return without("-");
    }

    private List<String> without(String sign) {
        return lines.stream()
                .filter(line -> !line.startsWith(sign))
                .map(line -> line.isEmpty() ? "" : line.substring(1))
                .toList();
    }

    boolean endsBlank() {
        return !lines.isEmpty() && lines.get(lines.size() - 1).isBlank();
    }

    Hunk withoutLastLine() {
        return new Hunk(lines.subList(0, lines.size() - 1));
    }

    /** Makes the change in the lines of a file, from that line on. */
    void apply(List<String> file, int place) {
        List<String> there = file.subList(place, place + before().size());
        there.clear();
        there.addAll(after());
    }

    /** How many lines of context stand before the first change. */
    int leading() {
        return (int) lines.stream().takeWhile(IS_CONTEXT).count();
    }

    /** How many stand after the last. */
    int trailing() {
        List<String> reversed = new ArrayList<>(lines);
        Collections.reverse(reversed);
        return (int) reversed.stream().takeWhile(IS_CONTEXT).count();
    }

    /** What stands in a diff, numbers first; lines are counted from 1. */
    List<String> text(int firstBefore, int firstAfter) {
        List<String> text = new ArrayList<>();
        text.add("@@ -" + firstBefore + "," + before().size() + " +" + firstAfter + "," + after().size() + " @@");
        text.addAll(lines);
        return text;
    }

    /** Each run of changed lines as a hunk without context, by its index in {@link #before}. */
    SortedMap<Integer, Hunk> changes() {
        SortedMap<Integer, Hunk> changes = new TreeMap<>();
        int start = 0;
        for (int end = 0; end <= lines.size(); end++) {
            if (end == lines.size() || IS_CONTEXT.test(lines.get(end))) {
                if (start < end) {
                    changes.put(new Hunk(lines.subList(0, start)).before().size(), new Hunk(lines.subList(start, end)));
                }
                start = end + 1;
            }
        }
        return changes;
    }
}
