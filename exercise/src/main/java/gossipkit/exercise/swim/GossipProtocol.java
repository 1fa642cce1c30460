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
 * One member of a SWIM cluster: the class that you write. {@code exercise/swim/README.md} has the tasks and the rules (V1,
 * M1, …). {@code exercise/swim/SUMMARY.md} shows them on one page. {@link MembershipProtocol} describes each call.
 *
 * <p>Replace each {@code throw new UnsupportedOperationException(…)} with your code, and delete its {@code TODO}
 * comments when they are done. Helper classes in this package are welcome. Run {@code grading/kit grade} as often as
 * you like.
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

    /** Task 1, bootstrap: rule J1. */
    @Override
    public List<GossipAction> bootstrap(List<Address> seeds) {
        // TODO 1: send your own claim to each distinct seed except yourself, and ask for its view.
        throw new UnsupportedOperationException("TODO 1: bootstrap");
    }

    /** Tasks 2, 4, 7 and 10: rules P1, P2, M6, G2, G3, G6. */
    @Override
    public List<GossipAction> tick() {
        // TODO 2: ping the next member.
        // TODO 4: keep a queue of the claims that win, and let the Ping carry the least-sent ones.
        // TODO 7: before the Ping, forget members that have been DEAD or LEFT for long.
        // TODO 10: after the Ping, send queued news to a few more members, within the fanout.
        throw new UnsupportedOperationException("TODO 2: tick");
    }

    /** Tasks 1, 3, 5, 6 and 7: rules M1 to M5, S1 to S6, P3, P6, P7, T2, T4, T6, T7, J2. */
    @Override
    public List<GossipAction> handleMessage(Address from, GossipMessage message) {
        // TODO 1: merge the updates of the message, and answer a SyncRequest.
        // TODO 3: answer a Ping, relay a PingReq, accept or forward an Ack.
        // TODO 6: refute wrong claims about yourself.
        throw new UnsupportedOperationException("TODO 1: handleMessage");
    }

    /** Tasks 4, 5 and 7, suspicion_timeout, indirect_probe and dead_transition: rules P4, P5, T3, T5. */
    @Override
    public List<GossipAction> handleTimer(String name) {
        // TODO 4: if the period ends without an Ack, suspect the target.
        // TODO 5: if no Ack comes within probeTimeout, ask relays.
        // TODO 7: if nobody refutes a suspicion in time, declare the suspect DEAD.
        throw new UnsupportedOperationException("TODO 4: handleTimer");
    }

    /** Task 8, metadata_propagation: rules K1, G4. */
    @Override
    public List<GossipAction> updateMetadata(String key, String value) {
        // TODO 8: store the pair, raise your incarnation, tell a few members at once.
        throw new UnsupportedOperationException("TODO 8: updateMetadata");
    }

    /** Task 9, leave: rules L1, L2. */
    @Override
    public List<GossipAction> leave() {
        // TODO 9: raise your incarnation, set your state to LEFT, tell a few members at once.
        throw new UnsupportedOperationException("TODO 9: leave");
    }

    /** Task 1: rule V1. */
    @Override
    public List<Member> aliveMembers() {
        // TODO 1: the members that you believe ALIVE, sorted by id, yourself included.
        throw new UnsupportedOperationException("TODO 1: aliveMembers");
    }

    /** Task 1: rule V1. */
    @Override
    public List<Member> allMembers() {
        // TODO 1: yourself and all that you remember, sorted by id.
        throw new UnsupportedOperationException("TODO 1: allMembers");
    }

    /** Task 1: rule V1. */
    @Override
    public int clusterSize() {
        // TODO 1: how many members you believe ALIVE.
        throw new UnsupportedOperationException("TODO 1: clusterSize");
    }

    /** Task 1: rule V1. */
    @Override
    public boolean isAlive(MemberId id) {
        // TODO 1: whether you believe that member ALIVE.
        throw new UnsupportedOperationException("TODO 1: isAlive");
    }

    /** Task 1: rule V1. */
    @Override
    public Optional<Map<String, String>> metadata(MemberId id) {
        // TODO 1: what that member says about itself; empty if you do not remember it.
        throw new UnsupportedOperationException("TODO 1: metadata");
    }
}
