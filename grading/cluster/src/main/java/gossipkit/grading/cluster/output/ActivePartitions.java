package gossipkit.grading.cluster.output;

import gossipkit.sim.TraceEvent;
import gossipkit.sim.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The network partitions that are active from millisecond {@code at} on, for the animation of a simulated run.
 *
 * @param sides for each active partition, the numbers of the members on one side of it
 */
record ActivePartitions(long at, List<List<Integer>> sides) {

    static List<ActivePartitions> all(List<TraceEvent> events, Map<String, Integer> numberByName) {
        List<ActivePartitions> changes = new ArrayList<>();
        List<List<Integer>> sides = new ArrayList<>();
        for (TraceEvent event : events) {
            if (event instanceof Noted noted && noted.isPartition()) {
                sides.add(sortedNumbers(noted.side(), numberByName));
                changes.add(new ActivePartitions(noted.atMillis(), List.copyOf(sides)));
            } else if (event instanceof Noted noted && noted.isHeal()) {
                sides.clear();
                changes.add(new ActivePartitions(noted.atMillis(), List.of()));
            }
        }
        return changes;
    }

    private static List<Integer> sortedNumbers(List<String> members, Map<String, Integer> numberByName) {
        return members.stream()
                .filter(numberByName::containsKey)
                .map(numberByName::get)
                .sorted()
                .toList();
    }
}
