package gossipkit.grading.cluster.metrics;

import gossipkit.sim.Sites;
import gossipkit.sim.Sites.Site;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.swim.simulation.ClusterState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** Counts what passes between data centres. */
final class SiteCount {

    private final long periodMillis;
    private final Map<String, Site> siteByMember = new HashMap<>();
    private final Optional<SiteBeliefs> beliefs;
    private final Map<Long, Long> bytesByRound = new HashMap<>();
    private long messages;

    /** @param state what members believe about each other, if they run SWIM */
    SiteCount(Sites sites, Optional<ClusterState> state, long periodMillis) {
        this.periodMillis = periodMillis;
        sites.all().forEach(site -> site.members().forEach(node -> siteByMember.put("node" + node, site)));
        beliefs = state.map(known -> new SiteBeliefs(sites, known));
    }

    void see(TraceEvent event) {
        beliefs.ifPresent(count -> count.see(event));
    }

    void send(TraceEvent.Sent sent, long bytes) {
        Site home = siteByMember.get(sent.from());
        if (sent.to().filter(to -> !siteByMember.get(to).equals(home)).isPresent()) {
            messages++;
            bytesByRound.merge(Math.max(1, roundAt(sent.atMillis())), bytes, Long::sum);
        }
    }

    /** A round includes the instant of its end. */
    private long roundAt(long millis) {
        return (millis + periodMillis - 1) / periodMillis;
    }

    SiteCounts end(long endMillis) {
        List<Long> bytes = LongStream.rangeClosed(1, roundAt(endMillis))
                .mapToObj(round -> bytesByRound.getOrDefault(round, 0L))
                .toList();
        return new SiteCounts(messages, bytes, beliefs.map(count -> count.end(endMillis)));
    }
}
