package gossipkit.tests.swim.simulation;

import gossipkit.net.Address;
import gossipkit.net.Outgoing;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.simulation.Envelope;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * One process of a {@link PoolSimulation}. It runs a SWIM member in its site's cluster (the fast pool). A bridge also
 * runs one in the cluster between sites (the slow pool). This class keeps their messages and timers apart.
 */
public final class PoolMember {

    private static final String FAST = "fast ";
    private static final String SLOW = "slow ";

    record SlowMessage(GossipMessage content) implements Envelope {}

    private record SlowSend(Address to, SlowMessage message) implements Outgoing {}

    private final MembershipProtocol fast;
    private final OtherSites otherSites;
    private final Optional<SiteBridge> bridge;

    PoolMember(MembershipProtocol fast, OtherSites otherSites, Optional<SiteBridge> bridge) {
        this.fast = fast;
        this.otherSites = otherSites;
        this.bridge = bridge;
    }

    static MemberId idOf(int node) {
        return new MemberId("node" + node);
    }

    static boolean isGone(MemberState state) {
        return state == MemberState.DEAD || state == MemberState.LEFT;
    }

    MembershipProtocol fast() {
        return fast;
    }

    /** The member of the slow pool. Only a bridge has one. */
    MembershipProtocol slow() {
        return bridge.orElseThrow().slow();
    }

    boolean isBridge() {
        return bridge.isPresent();
    }

    List<Object> handleMessage(Address from, Object message) {
        if (message instanceof SlowMessage envelope) {
            // A buggy member may write to any address. Nobody listens there unless it is a bridge.
            return isBridge() ? afterSlow(slow().handleMessage(from, envelope.content())) : List.of();
        }
        GossipMessage gossip = (GossipMessage) message;
        return afterFast(fast.handleMessage(from, gossip), otherSites.isAffectedBy(gossip));
    }

    List<Object> handleTimer(String name) {
        return name.startsWith(SLOW)
                ? afterSlow(slow().handleTimer(name.substring(SLOW.length())))
                : afterFast(fast.handleTimer(name.substring(FAST.length())));
    }

    /** A bridge writes its summary once in each round of the slow pool, so that many changes travel together. */
    List<Object> slowTick() {
        List<Object> all = new ArrayList<>();
        bridge.orElseThrow().summarise(actions -> all.addAll(afterSlow(actions)));
        all.addAll(afterSlow(slow().tick()));
        return all;
    }

    /** What the host has to do after the member of the fast pool returned these actions. */
    List<Object> afterFast(List<GossipAction> actions) {
        return afterFast(actions, false);
    }

    private List<Object> afterFast(List<GossipAction> actions, boolean newMetadata) {
        List<Object> all = new ArrayList<>();
        boolean readAgain = newMetadata;
        for (GossipAction action : requireActions(actions)) {
            readAgain |= action instanceof MembershipChange change && otherSites.note(change);
            all.add(action instanceof ScheduleTimer timer ? withPoolPrefix(FAST, timer) : action);
        }
        if (readAgain) {
            all.addAll(otherSites.read());
        }
        return all;
    }

    /** What the host has to do after the member of the slow pool returned these actions. */
    List<Object> afterSlow(List<GossipAction> actions) {
        List<Object> all = new ArrayList<>();
        requireActions(actions).forEach(action -> all.add(ofSlowPool(action)));
        bridge.orElseThrow().relay(otherSites.sites(), relayed -> all.addAll(afterFast(relayed, true)));
        return all;
    }

    private static Object ofSlowPool(GossipAction action) {
        return switch (action) {
            case GossipAction.Send send -> new SlowSend(send.to(), new SlowMessage(send.message()));
            case ScheduleTimer timer -> withPoolPrefix(SLOW, timer);
            case MembershipChange change -> new PoolChange(change, false);
            // The simulator reports this bug of the member.
            case null -> null;
        };
    }

    private static ScheduleTimer withPoolPrefix(String pool, ScheduleTimer timer) {
        return new ScheduleTimer(pool + timer.name(), timer.delay());
    }

    private static List<GossipAction> requireActions(List<GossipAction> actions) {
        return Objects.requireNonNull(actions, "the member returned null instead of a list of actions");
    }
}
