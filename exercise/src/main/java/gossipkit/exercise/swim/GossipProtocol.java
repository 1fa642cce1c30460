package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * One member of a SWIM cluster: the class that you write. The TODOs follow the first page of {@code
 * exercise/swim/README.md}. The detailed rules (V1, M1, …) come after it. {@link MembershipProtocol} describes each call.
 *
 * <p>Replace each {@code throw new UnsupportedOperationException(…)} with your code, and delete its {@code TODO}
 * comments when they are done. Helper classes in this package are welcome. {@code grading/kit watch swim} grades each
 * save.
 */
public final class GossipProtocol implements MembershipProtocol {

    private final MemberId selfId;
    private final Address selfAddress;
    private final GossipConfig config;
    /** The only source of randomness that you may use. */
    private final RandomGenerator random;
    /** The only clock that you may read. */
    private final InstantSource clock;

    /**
     * Starts a member that knows only itself: ALIVE at incarnation 0 (rule V2).
     *
     * @param selfId this member's name
     * @param selfAddress where this member receives messages
     * @param config the settings, the same for the whole cluster
     * @param random the only source of randomness that you may use
     * @param clock the only clock that you may read
     */
    public GossipProtocol(
            MemberId selfId, Address selfAddress, GossipConfig config, RandomGenerator random, InstantSource clock) {
        this.selfId = selfId;
        this.selfAddress = selfAddress;
        this.config = config;
        this.random = random;
        this.clock = clock;
    }

    /** Task 1. In detail: rule J1. */
    @Override
    public List<GossipAction> bootstrap(List<Address> seeds) {
        // TODO 1: send each seed a SyncRequest with your claim.
        throw new UnsupportedOperationException("TODO 1: bootstrap");
    }

    /** Tasks 2, 6, 8 and 10. In detail: rules P1, P2, M6, G1, G2, G3, G6. */
    @Override
    public List<GossipAction> tick() {
        // TODO 2: ping the next active other member in turn, with a new seq.
        // TODO 6: queue each claim that changes your view, and let the Ping carry the least-sent ones.
        // TODO 8: drop a claim from the queue after 3 x L(n) sends.
        // TODO 10: in each call, keep to fanout messages, and to maxPiggyback claims in all but a Sync.
        throw new UnsupportedOperationException("TODO 2: tick");
    }

    /** Tasks 1, 3, 4, 6 and 7. In detail: rules M1 to M5, S1 to S6, P3, P6, P7, T2, T4, T6, T7, J2. */
    @Override
    public List<GossipAction> handleMessage(Address from, GossipMessage message) {
        // TODO 1: merge the claims of the message, report each change of state, and answer a SyncRequest.
        // TODO 3: answer a Ping, ping the target of a PingReq, and forward its Ack.
        // TODO 4: let the target's Ack end the probe that tick has begun.
        // TODO 6: refute a claim that you are SUSPECT, DEAD or LEFT, and tell the sender.
        // TODO 7: tell a suspect or a DEAD member what you believe of it, and remember the dead.
        throw new UnsupportedOperationException("TODO 1: handleMessage");
    }

    /** Tasks 4, 5 and 7. In detail: rules P4, P5, T3, T5. */
    @Override
    public List<GossipAction> handleTimer(String name) {
        // TODO 4: if no Ack has come probeInterval after the Ping, make the target SUSPECT.
        // TODO 5: before that, at probeTimeout, send a PingReq to indirectProbes random ALIVE others.
        // TODO 7: if a suspect has not refuted in time, make it DEAD.
        throw new UnsupportedOperationException("TODO 4: handleTimer");
    }

    /** Task 8. In detail: rules K1, G4. */
    @Override
    public List<GossipAction> updateMetadata(String key, String value) {
        // TODO 8: store the pair, raise your incarnation, and send your claim to fanout random active others.
        throw new UnsupportedOperationException("TODO 8: updateMetadata");
    }

    /** Task 9. In detail: rules L1, L2. */
    @Override
    public List<GossipAction> leave() {
        // TODO 9: raise your incarnation, become LEFT, and send that claim in the same way.
        throw new UnsupportedOperationException("TODO 9: leave");
    }

    /** Task 1. In detail: rule V1. */
    @Override
    public List<Member> aliveMembers() {
        // TODO 1: the members that you believe ALIVE, sorted by id, yourself included.
        throw new UnsupportedOperationException("TODO 1: aliveMembers");
    }

    /** Task 1. In detail: rule V1. */
    @Override
    public List<Member> allMembers() {
        // TODO 1: yourself and all that you remember, sorted by id.
        throw new UnsupportedOperationException("TODO 1: allMembers");
    }

    /** Task 1. In detail: rule V1. */
    @Override
    public int clusterSize() {
        // TODO 1: how many members you believe ALIVE.
        throw new UnsupportedOperationException("TODO 1: clusterSize");
    }

    /** Task 1. In detail: rule V1. */
    @Override
    public boolean isAlive(MemberId id) {
        // TODO 1: whether you believe that member ALIVE.
        throw new UnsupportedOperationException("TODO 1: isAlive");
    }

    /** Task 1. In detail: rule V1. */
    @Override
    public Optional<Map<String, String>> metadata(MemberId id) {
        // TODO 1: what that member says about itself; empty if you do not remember it.
        throw new UnsupportedOperationException("TODO 1: metadata");
    }
}
