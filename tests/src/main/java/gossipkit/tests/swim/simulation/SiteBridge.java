package gossipkit.tests.swim.simulation;

import gossipkit.sim.Sites.Site;
import gossipkit.swim.GossipAction;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MembershipProtocol;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The part of a process that links its site to the others in a {@link PoolSimulation}. It publishes its site's
 * {@link SiteSummary} in the slow pool (between sites), and the other sites' summaries in the fast pool (its site).
 */
final class SiteBridge {

    private final MembershipProtocol fast;
    private final MembershipProtocol slow;
    private final Site home;
    private final InstantSource clock;
    private final SortedMap<Integer, MemberState> homeStates = new TreeMap<>();
    private final Map<Site, String> published = new HashMap<>();

    SiteBridge(MembershipProtocol fast, MembershipProtocol slow, Site home, InstantSource clock) {
        this.fast = fast;
        this.slow = slow;
        this.home = home;
        this.clock = clock;
    }

    MembershipProtocol slow() {
        return slow;
    }

    /** Publishes the home site's summary as metadata in the slow pool, if it has changed. */
    void summarise(Consumer<List<GossipAction>> onActions) {
        Map<MemberId, MemberState> view = new HashMap<>();
        fast.allMembers().forEach(member -> view.put(member.id(), member.state()));
        for (int node : home.members()) {
            MemberState state = view.get(PoolMember.idOf(node));
            if (state != null) {
                homeStates.put(node, PoolMember.isGone(state) ? state : MemberState.ALIVE);
            } else {
                // The fast pool forgets only members that are gone.
                homeStates.replace(node, MemberState.ALIVE, MemberState.DEAD);
            }
        }
        SiteSummary summary = SiteSummary.of(homeStates, clock.millis());
        if (recordIfChanged(home, summary)) {
            onActions.accept(slow.updateMetadata(home.name(), summary.text()));
        }
    }

    /** Publishes the other sites' summaries as metadata in the fast pool, if they have changed. */
    void relay(List<Site> others, Consumer<List<GossipAction>> onActions) {
        List<Member> view = List.copyOf(slow.allMembers());
        for (Site site : others) {
            Optional<SiteSummary> summary = summaryOf(site, view);
            if (summary.isPresent() && recordIfChanged(site, summary.get())) {
                onActions.accept(fast.updateMetadata(site.name(), summary.get().text()));
            }
        }
    }

    private static Optional<SiteSummary> summaryOf(Site site, List<Member> view) {
        List<MemberId> ids =
                PoolSimulation.bridgesOf(site).stream().map(PoolMember::idOf).toList();
        List<Member> known =
                view.stream().filter(member -> ids.contains(member.id())).toList();
        List<Member> running = known.stream()
                .filter(member -> !PoolMember.isGone(member.state()))
                .toList();
        return running.isEmpty() && !known.isEmpty()
                ? Optional.of(SiteSummary.unreachable(site))
                : SiteSummary.latest(site, running.stream().map(Member::metadata));
    }

    private boolean recordIfChanged(Site site, SiteSummary summary) {
        return !summary.members().equals(published.put(site, summary.members()));
    }
}
