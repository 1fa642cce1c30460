package gossipkit.grading.cluster.metrics;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The traffic between the data centres (sites) of a simulated run. Lost messages count too.
 *
 * @param beliefs what the sites believed about each other, if their members run SWIM
 */
public record SiteCounts(long messages, long bytes, Optional<Beliefs> beliefs) {

    /**
     * How well the sites detected each other's failures.
     *
     * @param detections each crash, as the members of the other sites noticed it
     * @param falseSuspicions how often a member suspected a running member of another site
     * @param believedDead how many running members somebody believed dead at the end
     * @param millisWithoutBridge by site name, how long no bridge (one of the site's first two members) took part
     */
    public record Beliefs(
            List<Detection> detections,
            long falseSuspicions,
            long believedDead,
            Map<String, Long> millisWithoutBridge) {}
}
