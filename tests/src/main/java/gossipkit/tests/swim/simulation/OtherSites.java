package gossipkit.tests.swim.simulation;

import gossipkit.sim.Sites;
import gossipkit.sim.Sites.Site;
import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MembershipProtocol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a member of a {@link PoolSimulation} believes about other sites, from the summaries of its own bridges. */
final class OtherSites {

    private final MembershipProtocol fast;
    private final List<Site> others;
    private final List<MemberId> bridges;
    private final Set<MemberId> goneBridges = new HashSet<>();
    private final Map<Site, String> lastRead = new HashMap<>();

    /** The states of other sites' members, by member number; null until a {@link SiteSummary} names one. */
    private final MemberState[] believed;

    /** @param fast this process's SWIM member in the cluster (fast pool) of its own site, {@code home} */
    OtherSites(MembershipProtocol fast, Sites sites, Site home) {
        this.fast = fast;
        others = sites.all().stream().filter(site -> !site.equals(home)).toList();
        bridges = PoolSimulation.bridgesOf(home).stream().map(PoolMember::idOf).toList();
        believed = new MemberState[sites.members() + 1];
    }

    List<Site> sites() {
        return others;
    }

    /** Whether that message may have changed the metadata of a bridge. */
    boolean isAffectedBy(GossipMessage message) {
        return message.updates().stream().anyMatch(update -> bridges.contains(update.id()));
    }

    /** Notes a change in the fast pool, and returns whether it is about a bridge. */
    boolean note(MembershipChange change) {
        if (!bridges.contains(change.member())) {
            return false;
        }
        if (PoolMember.isGone(change.newState())) {
            goneBridges.add(change.member());
        } else {
            goneBridges.remove(change.member());
        }
        return true;
    }

    /** Reads the summaries again, and returns what is new. Without a bridge, the member keeps what it believed. */
    List<PoolChange> read() {
        List<Map<String, String>> metadata = bridges.stream()
                .filter(bridge -> !goneBridges.contains(bridge))
                .flatMap(bridge -> fast.metadata(bridge).stream())
                .map(Map::copyOf)
                .toList();
        List<PoolChange> changes = new ArrayList<>();
        for (Site site : others) {
            SiteSummary.latest(site, metadata.stream()).ifPresent(summary -> applySummary(site, summary, changes));
        }
        return changes;
    }

    private void applySummary(Site site, SiteSummary summary, List<PoolChange> changes) {
        if (summary.members().equals(lastRead.put(site, summary.members()))) {
            return;
        }
        summary.states(site).forEach((node, state) -> {
            if (believed[node] != state) {
                Optional<MemberState> before = Optional.ofNullable(believed[node]);
                changes.add(new PoolChange(new MembershipChange(PoolMember.idOf(node), before, state), true));
                believed[node] = state;
            }
        });
    }
}
