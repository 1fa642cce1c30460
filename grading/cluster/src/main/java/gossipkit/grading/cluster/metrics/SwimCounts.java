package gossipkit.grading.cluster.metrics;

import gossipkit.tests.swim.simulation.Hops;
import java.util.List;

/**
 * What only SWIM members do: they watch each other.
 *
 * @param detections of each crash
 * @param hops over how many members news came
 * @param informed how many running members know of each join, crash and leave at the end
 */
public record SwimCounts(List<Detection> detections, Hops.Sum hops, FalseAlarms falseAlarms, int informed) {

    /** Copies the list. */
    public SwimCounts {
        detections = List.copyOf(detections);
    }
}
