package gossipkit.solution.quorum;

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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One member of Bracha's reliable broadcast, among n members of which f may fail.
 *
 * <pre>
 * the origin's first Propose    ->  Echo to all
 * more than (n + f) / 2 Echoes  ->  Ready to all
 * f + 1 Readies                 ->  Ready to all
 * 2f + 1 Readies                ->  deliver
 * </pre>
 */
public final class QuorumMember implements Quorum {

    private final Group group;
    private final Certificate own;
    private final Admission admission;

    /** Nothing is ever removed (L2). The limits of L1 bound the size. */
    private final Map<Slot, SlotState> slots = new HashMap<>();

    private long nextNumber;

    /** Starts a member that has sent and received nothing. */
    public QuorumMember(Group group, Certificate own, Authority authority, InstantSource clock) {
        this.group = group;
        this.own = own;
        this.admission = new Admission(group, authority, clock);
    }

    @Override
    public List<QuorumAction> broadcast(Bytes payload) {
        if (payload.size() > group.maxPayload() || nextNumber == group.maxBroadcasts()) {
            return List.of(new Refuse());
        }
        return toAll(Kind.PROPOSE, new Slot(own.holder(), nextNumber++), payload);
    }

    @Override
    public List<QuorumAction> handleMessage(Address from, QuorumMessage message) {
        Objects.requireNonNull(from, "from");
        if (!admission.admits(from, message)) {
            return List.of();
        }
        Slot slot = message.slot();
        SlotState state = slots.computeIfAbsent(slot, unseen -> new SlotState());
        return switch (message.kind()) {
            case PROPOSE -> onPropose(from, slot, message.payload(), state);
            case ECHO -> onEcho(from, slot, message.payload(), state);
            case READY -> onReady(from, slot, message.payload(), state);
        };
    }

    @Override
    public void revoke(long serial) {
        admission.revoke(serial);
    }

    /** E1 and E2: whatever the origin says later, this member confirms one story only. */
    private List<QuorumAction> onPropose(Address from, Slot slot, Bytes payload, SlotState state) {
        if (from.equals(slot.origin()) && state.takeEcho()) {
            return toAll(Kind.ECHO, slot, payload);
        }
        return List.of();
    }

    /** Q1: two sets of this size share an honest member, who echoes only once. So no other payload gets this far. */
    private List<QuorumAction> onEcho(Address from, Slot slot, Bytes payload, SlotState state) {
        int echoes = state.echoes().add(from, payload);
        if (echoes > (group.members().size() + group.faults()) / 2) {
            return getReady(slot, payload, state);
        }
        return List.of();
    }

    private List<QuorumAction> onReady(Address from, Slot slot, Bytes payload, SlotState state) {
        int readies = state.readies().add(from, payload);
        List<QuorumAction> actions = new ArrayList<>();
        // Q2: one of these voters is honest, so some member has seen the Echoes of Q1.
        if (readies > group.faults()) {
            actions.addAll(getReady(slot, payload, state));
        }
        // D1: f + 1 of these voters are honest. Their Readies reach everybody, and then all follow Q2.
        if (readies > 2 * group.faults() && state.takeDelivery()) {
            actions.add(new Deliver(slot, payload));
        }
        return actions;
    }

    /** Q3. */
    private List<QuorumAction> getReady(Slot slot, Bytes payload, SlotState state) {
        return state.takeReady() ? toAll(Kind.READY, slot, payload) : List.of();
    }

    /** S1: this member's own vote travels like any other, so counting needs no special case. */
    private List<QuorumAction> toAll(Kind kind, Slot slot, Bytes payload) {
        QuorumMessage message = new QuorumMessage(kind, slot, payload, own);
        return group.members().stream()
                .<QuorumAction>map(member -> new Send(member, message))
                .toList();
    }
}
