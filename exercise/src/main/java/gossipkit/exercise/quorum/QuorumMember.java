package gossipkit.exercise.quorum;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Authority;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.Quorum;
import gossipkit.quorum.QuorumAction;
import gossipkit.quorum.QuorumMessage;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;

/**
 * One member of a group in which some may lie: the class that you write. {@code exercise/quorum/README.md} has the
 * tasks and the rules (S1, B1, …). {@link Quorum} describes each call.
 *
 * <p>Replace each {@code throw new UnsupportedOperationException(…)} with your code, and delete its {@code TODO}
 * comments when they are done. Helper classes in this package are welcome. Run {@code grading/kit grade quorum} as
 * often as you like.
 */
public final class QuorumMember implements Quorum {

    private final Group group;
    private final Certificate own;
    private final Authority authority;
    private final InstantSource clock;

    /**
     * Starts a member that has sent and received nothing.
     *
     * @param group the members and the limits, the same for all
     * @param own goes into each message of this member; its holder is this member's address
     * @param authority checks the signatures of certificates
     * @param clock the only clock that you may read
     */
    public QuorumMember(Group group, Certificate own, Authority authority, InstantSource clock) {
        this.group = group;
        this.own = own;
        this.authority = authority;
        this.clock = clock;
    }

    /** Task 1, propose: rules S1, B1 and B2. */
    @Override
    public List<QuorumAction> broadcast(Bytes payload) {
        Objects.requireNonNull(payload, "payload");
        // TODO 1: send a Propose to all, in your next slot; or refuse.
        throw new UnsupportedOperationException("TODO 1: broadcast");
    }

    /** Tasks 5 to 7, admit, lapse and flood: rules A1 to A5, L1 and L2. Passes on each kind to a method of its own. */
    @Override
    public List<QuorumAction> handleMessage(Address from, QuorumMessage message) {
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(message, "message");
        // TODO 5: ignore strangers, and certificates that are forged or belong elsewhere.
        // TODO 6: ignore certificates that have expired or were revoked.
        // TODO 7: ignore slots and payloads beyond the limits.
        return switch (message.kind()) {
            case PROPOSE -> handlePropose(from, message);
            case ECHO -> handleEcho(from, message);
            case READY -> handleReady(from, message);
        };
    }

    /** Task 2, echo: rules E1 and E2. */
    private List<QuorumAction> handlePropose(Address from, QuorumMessage message) {
        // TODO 2: tell all what the origin has told you first.
        throw new UnsupportedOperationException("TODO 2: handlePropose");
    }

    /** Task 3, ready: rules V1, V2, Q1 and Q3. */
    private List<QuorumAction> handleEcho(Address from, QuorumMessage message) {
        // TODO 3: count the vote. With enough votes for one payload, send your Ready.
        throw new UnsupportedOperationException("TODO 3: handleEcho");
    }

    /** Task 4, deliver: rules V1, V2, Q2, Q3, D1 and D2. */
    private List<QuorumAction> handleReady(Address from, QuorumMessage message) {
        // TODO 4: count the vote. With some votes for one payload, send your Ready. With more, deliver.
        throw new UnsupportedOperationException("TODO 4: handleReady");
    }

    /** Task 6, lapse: rules A3 to A5. */
    @Override
    public void revoke(long serial) {
        // TODO 6: remember the serial.
        throw new UnsupportedOperationException("TODO 6: revoke");
    }

    // TODO 8: nothing to write: now a whole group of your members meets liars.
}
