package gossipkit.grading.cluster.metrics;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What passed between the data centres of a run. Lost messages count too.
 *
 * @param messages sent from one site to another
 * @param bytes of those messages
 * @param beliefs what the sites believed about each other, if their members run SWIM
 */
public record SiteCounts(long messages, long bytes, Optional<Beliefs> beliefs) {

    /**
     * What the sites believed about each other.
     *
     * @param detections each crash, as the members of the other sites noticed it
     * @param falseSuspicions how often a member raised one against a running member of another site
     * @param believedDead how many running members somebody believed dead at the end
     * @param millisWithoutBridge for each site by name, how long none of its first two members took part
     */
    public record Beliefs(
            List<Detection> detections,
            long falseSuspicions,
            long believedDead,
            Map<String, Long> millisWithoutBridge) {}
}
