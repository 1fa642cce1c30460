package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.Envelope;
import gossipkit.grading.cluster.tls.MutualTls;
import gossipkit.net.Address;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How a node takes part in its cluster.
 *
 * @param name no other member has it
 * @param address where it receives messages, and others reach it
 * @param seeds some members of the cluster; none if it is the first
 * @param tags what it says about itself
 * @param envelope the cluster's label and key
 * @param tls empty if the cluster uses none
 * @param protocol the settings of the protocol
 */
public record NodeSettings(
        MemberId name,
        Address address,
        List<Address> seeds,
        Map<String, String> tags,
        Envelope envelope,
        Optional<MutualTls> tls,
        GossipConfig protocol) {

    /** Copies the collections. */
    public NodeSettings {
        seeds = List.copyOf(seeds);
        tags = Map.copyOf(tags);
    }
}
