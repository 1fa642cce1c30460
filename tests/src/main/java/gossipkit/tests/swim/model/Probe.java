package gossipkit.tests.swim.model;

import gossipkit.net.Address;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.tests.swim.harness.ViewText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The SWIM model's record of one probe: the Ping of a tick, and the Acks and timeouts that have followed. */
final class Probe {

    final long seq;
    final Member target;
    final Instant start;
    boolean timeoutHandled;

    /** Whether the member had no timer for the instant of probeTimeout. */
    boolean missedTimeout;

    boolean tickAfterPeriod;
    boolean answered;
    boolean answeredAfterTimeout;

    /** Whether an Ack has come that may count or not: at exactly probeTimeout, or after the period. */
    boolean mayBeAnswered;

    /** Whether PingReqs to two or more relays were due at its timeout. */
    boolean owedSeveralRequests;

    boolean sawRequest;

    /** The last Ack that had its seq or its target, but not both. */
    Optional<Ack> invalidAck = Optional.empty();

    Probe(long seq, Member target, Instant start) {
        this.seq = seq;
        this.target = target;
        this.start = start;
    }

    /** Whether the target is still ALIVE or SUSPECT at the incarnation that was pinged. */
    boolean isUnchangedIn(ModelledView view) {
        return view.get(target.id())
                .filter(held -> ModelledView.isActive(held) && held.incarnation() == target.incarnation())
                .isPresent();
    }

    List<Address> relayCandidatesIn(ModelledView view) {
        return view.activeOthers().stream()
                .filter(member ->
                        member.state() == MemberState.ALIVE && !member.id().equals(target.id()))
                .map(Member::address)
                .toList();
    }

    @Override
    public String toString() {
        return "Ping " + seq + " (sent at " + ViewText.time(start) + ")";
    }
}
