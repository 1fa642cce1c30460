package gossipkit.mutants;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Locates the original lines of a diff's hunk in a file that has been edited since, by least edit distance.
 * {@link FileRefit} uses it to repair a mutant's diff after the reference has changed.
 */
final class HunkAlignment {

    private final List<String> lines;
    private final List<String> file;
    private final int[][] prefixCosts;
    private final int[][] suffixCosts;
    private final int leastCost;

    /** @param lostLineCost the cost of a line that is changed or gone; a new line costs 1 */
    HunkAlignment(List<String> lines, List<String> file, int lostLineCost) {
        this.lines = lines;
        this.file = file;
        prefixCosts = costs(lines, file, lostLineCost);
        suffixCosts = costs(reversed(lines), reversed(file), lostLineCost);
        leastCost = Arrays.stream(prefixCosts[lines.size()]).min().orElseThrow();
    }

    /** The indexes in the file at which a best match has the hunk's lines {@code from} to {@code to} unchanged. */
    List<Integer> places(int from, int to) {
        int size = to - from;
        int lastStart = file.size() - size;
        return IntStream.rangeClosed(0, lastStart)
                .filter(at -> prefixCosts[from][at] + suffixCosts[lines.size() - to][lastStart - at] == leastCost)
                .filter(at -> file.subList(at, at + size).equals(lines.subList(from, to)))
                .boxed()
                .toList();
    }

    /** Whether two best matches lie too far apart to be the same place. */
    boolean isAmbiguous() {
        int[] ends = IntStream.rangeClosed(0, file.size())
                .filter(end -> prefixCosts[lines.size()][end] == leastCost)
                .toArray();
        return ends[ends.length - 1] - ends[0] > leastCost + 1;
    }

    /** At [i][j], the least cost of matching the first i lines with a part of the file that ends before index j. */
    private static int[][] costs(List<String> lines, List<String> file, int lostLineCost) {
        int[][] costs = new int[lines.size() + 1][file.size() + 1];
        for (int i = 1; i <= lines.size(); i++) {
            costs[i][0] = i * lostLineCost;
            for (int j = 1; j <= file.size(); j++) {
                int paired = costs[i - 1][j - 1] + (lines.get(i - 1).equals(file.get(j - 1)) ? 0 : lostLineCost);
                costs[i][j] = Math.min(paired, Math.min(costs[i - 1][j] + lostLineCost, costs[i][j - 1] + 1));
            }
        }
        return costs;
    }

    private static List<String> reversed(List<String> lines) {
        List<String> copy = new ArrayList<>(lines);
        Collections.reverse(copy);
        return copy;
    }
}
