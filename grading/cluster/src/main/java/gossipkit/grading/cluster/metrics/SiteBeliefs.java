package gossipkit.grading.cluster.metrics;

import gossipkit.sim.Sites;
import gossipkit.sim.Sites.Site;
import gossipkit.sim.TraceEvent;
import gossipkit.swim.MemberState;
import gossipkit.tests.swim.simulation.Belief;
import gossipkit.tests.swim.simulation.ClusterState;
import gossipkit.tests.swim.simulation.PoolSimulation;
import gossipkit.tests.swim.simulation.ProcessState;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Measures what simulated SWIM members believe about members of other data centres (sites). Members are numbered from 0
 * here, and from 1 in {@link Sites}.
 */
final class SiteBeliefs implements ClusterState.Follower {

    private final Sites sites;
    private final ClusterState state;
    private final Detections detections;
    private final Map<String, Long> millisWithoutBridge = new LinkedHashMap<>();
    private final Map<Site, Long> withoutBridgeSince = new HashMap<>();
    private long falseSuspicions;

    SiteBeliefs(Sites sites, ClusterState state) {
        this.sites = sites;
        this.state = state;
        detections = new Detections(state, this::areApart, this::allOtherSitesAgreeOn);
        sites.all().forEach(site -> millisWithoutBridge.put(site.name(), 0L));
        state.follow(detections);
        state.follow(this);
    }

    private boolean areApart(int observer, int about) {
        return sites.areApart(observer + 1, about + 1);
    }

    private boolean allOtherSitesAgreeOn(int member) {
        Site home = sites.of(member + 1);
        return IntStream.concat(IntStream.range(0, home.first() - 1), IntStream.range(home.last(), sites.members()))
                .noneMatch(observer -> state.isWrong(observer, member));
    }

    void see(TraceEvent event) {
        FailureAlarm.of(event, state)
                .filter(alarm -> alarm.state() == MemberState.SUSPECT && alarm.isFalse() && !alarm.adopted())
                .filter(alarm -> areApart(alarm.who(), alarm.about()))
                .ifPresent(alarm -> falseSuspicions++);
    }

    @Override
    public void process(long atMillis, int member, ProcessState now) {
        Site site = sites.of(member + 1);
        if (PoolSimulation.bridgesOf(site).stream()
                .anyMatch(node -> state.process(node - 1).takesPart())) {
            endOutage(site, atMillis);
        } else {
            withoutBridgeSince.putIfAbsent(site, atMillis);
        }
    }

    /** Ends the time in which the site has had no bridge, a member that links it to other sites. */
    private void endOutage(Site site, long atMillis) {
        Long since = withoutBridgeSince.remove(site);
        if (since != null) {
            millisWithoutBridge.merge(site.name(), atMillis - since, Long::sum);
        }
    }

    SiteCounts.Beliefs end(long endMillis) {
        sites.all().forEach(site -> endOutage(site, endMillis));
        long believedDead = state.members()
                .filter(about -> state.process(about).takesPart() && state.believers(about, Belief.DEAD) > 0)
                .count();
        return new SiteCounts.Beliefs(detections.all(), falseSuspicions, believedDead, millisWithoutBridge);
    }
}
