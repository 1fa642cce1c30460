package gossipkit.exercise.quorum;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Authority;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.Kind;
import gossipkit.quorum.Quorum;
import gossipkit.quorum.QuorumAction;
import gossipkit.quorum.QuorumAction.Deliver;
import gossipkit.quorum.QuorumAction.Refuse;
import gossipkit.quorum.QuorumAction.Send;
import gossipkit.quorum.QuorumMessage;
import gossipkit.quorum.Slot;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * As slow as a learner's class is likely to be. The votes of all slots are in one list, which it searches for each
 * question. It verifies the signature of each message first.
 */
public final class QuorumMember implements Quorum {

    private record Vote(Address from, Kind kind, Slot slot, Bytes payload) {}

    private final Group group;
    private final Certificate own;
    private final Authority authority;
    private final InstantSource clock;
    private final List<Vote> votes = new ArrayList<>();
    private final List<QuorumMessage> sent = new ArrayList<>();
    private final List<Slot> delivered = new ArrayList<>();
    private final List<Long> revoked = new ArrayList<>();

    public QuorumMember(Group group, Certificate own, Authority authority, InstantSource clock) {
        this.group = group;
        this.own = own;
        this.authority = authority;
        this.clock = clock;
    }

    @Override
    public List<QuorumAction> broadcast(Bytes payload) {
        long number =
                sent.stream().filter(message -> message.kind() == Kind.PROPOSE).count();
        if (payload.size() > group.maxPayload() || number >= group.maxBroadcasts()) {
            return List.of(new Refuse());
        }
        return sendOnce(Kind.PROPOSE, new Slot(own.holder(), number), payload);
    }

    @Override
    public List<QuorumAction> handleMessage(Address from, QuorumMessage message) {
        if (!passes(Objects.requireNonNull(from), message)) {
            return List.of();
        }
        Kind kind = message.kind();
        Slot slot = message.slot();
        Bytes payload = message.payload();
        if (kind == Kind.PROPOSE) {
            return from.equals(slot.origin()) ? sendOnce(Kind.ECHO, slot, payload) : List.of();
        }
        if (votesIn(slot, kind).stream().noneMatch(vote -> vote.from().equals(from))) {
            votes.add(new Vote(from, kind, slot, payload));
        }
        List<QuorumAction> actions = new ArrayList<>();
        if (count(slot, Kind.ECHO, payload) > (group.members().size() + group.faults()) / 2
                || count(slot, Kind.READY, payload) > group.faults()) {
            actions.addAll(sendOnce(Kind.READY, slot, payload));
        }
        if (count(slot, Kind.READY, payload) > 2L * group.faults() && !delivered.contains(slot)) {
            delivered.add(slot);
            actions.add(new Deliver(slot, payload));
        }
        return actions;
    }

    @Override
    public void revoke(long serial) {
        revoked.add(serial);
    }

    private boolean passes(Address from, QuorumMessage message) {
        Certificate shown = message.certificate();
        return authority.verify(shown)
                && shown.group().equals(group.name())
                && shown.holder().equals(from)
                && clock.instant().isBefore(shown.expires())
                && !revoked.contains(shown.serial())
                && group.members().contains(from)
                && group.members().contains(message.slot().origin())
                && message.slot().number() >= 0
                && message.slot().number() < group.maxBroadcasts()
                && message.payload().size() <= group.maxPayload();
    }

    private List<Vote> votesIn(Slot slot, Kind kind) {
        return votes.stream()
                .filter(vote -> vote.slot().equals(slot) && vote.kind() == kind)
                .toList();
    }

    private long count(Slot slot, Kind kind, Bytes payload) {
        return votesIn(slot, kind).stream()
                .filter(vote -> vote.payload().equals(payload))
                .count();
    }

    private List<QuorumAction> sendOnce(Kind kind, Slot slot, Bytes payload) {
        if (sent.stream().anyMatch(earlier -> earlier.slot().equals(slot) && earlier.kind() == kind)) {
            return List.of();
        }
        QuorumMessage message = new QuorumMessage(kind, slot, payload, own);
        sent.add(message);
        return group.members().stream()
                .<QuorumAction>map(member -> new Send(member, message))
                .toList();
    }
}
