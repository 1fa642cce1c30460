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
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps only the name of a delivered slot, and so echoes no Propose after that. Voters are bits. It verifies each
 * signature before anything else, sends to itself first, and refuses a bad certificate of its own.
 */
public final class QuorumMember implements Quorum {

    private final Group group;
    private final Certificate own;
    private final Authority authority;
    private final InstantSource clock;
    private final int size;
    private final int faults;
    private final Map<Address, Integer> places = new HashMap<>();
    private final Map<Slot, OpenSlot> open = new HashMap<>();
    private final Set<Slot> finished = new HashSet<>();
    private final Set<Long> withdrawn = new TreeSet<>();
    private int used;

    private static final class Ballot {
        private final BitSet voted = new BitSet();
        private final Map<Bytes, Integer> totals = new TreeMap<>();

        /** The new total of that payload; 0 for a second vote. */
        int cast(int place, Bytes payload) {
            if (voted.get(place)) {
                return 0;
            }
            voted.set(place);
            totals.put(payload, totals.getOrDefault(payload, 0) + 1);
            return totals.get(payload);
        }
    }

    private static final class OpenSlot {
        private final Ballot echoes = new Ballot();
        private final Ballot readies = new Ballot();
        private boolean echoSent;
        private boolean readySent;
    }

    public QuorumMember(Group group, Certificate own, Authority authority, InstantSource clock) {
        this.group = group;
        this.own = own;
        this.authority = authority;
        this.clock = Objects.requireNonNull(clock);
        size = group.members().size();
        faults = group.faults();
        for (Address member : group.members()) {
            places.put(member, places.size());
        }
        if (!places.containsKey(own.holder()) || !own.group().equals(group.name()) || !authority.verify(own)) {
            throw new IllegalArgumentException("not a certificate of this group: " + own);
        }
    }

    @Override
    public List<QuorumAction> broadcast(Bytes payload) {
        List<QuorumAction> out = new ArrayList<>();
        if (payload.size() <= group.maxPayload() && used < group.maxBroadcasts()) {
            tellAll(out, Kind.PROPOSE, new Slot(own.holder(), used), payload);
            used++;
        } else {
            out.add(new Refuse());
        }
        return out;
    }

    @Override
    public List<QuorumAction> handleMessage(Address from, QuorumMessage message) {
        Objects.requireNonNull(from);
        List<QuorumAction> out = new ArrayList<>();
        Slot slot = message.slot();
        Bytes payload = message.payload();
        if (!mayVote(from, message.certificate()) || isTooMuch(slot, payload) || finished.contains(slot)) {
            return out;
        }
        OpenSlot state = open.computeIfAbsent(slot, name -> new OpenSlot());
        int place = places.getOrDefault(from, size);
        boolean convinced = false;
        if (message.kind() == Kind.PROPOSE) {
            if (!state.echoSent && slot.origin().equals(from)) {
                state.echoSent = true;
                tellAll(out, Kind.ECHO, slot, payload);
            }
        } else if (message.kind() == Kind.ECHO) {
            int echoes = state.echoes.cast(place, payload);
            convinced = 2 * echoes > size + faults;
        } else {
            int readies = state.readies.cast(place, payload);
            convinced = readies == faults + 1;
            if (readies == 2 * faults + 1) {
                out.add(new Deliver(slot, payload));
                open.remove(slot);
                finished.add(slot);
            }
        }
        if (convinced && !state.readySent) {
            state.readySent = true;
            tellAll(out, Kind.READY, slot, payload);
        }
        return out;
    }

    @Override
    public void revoke(long serial) {
        withdrawn.add(serial);
    }

    private boolean mayVote(Address from, Certificate shown) {
        return authority.verify(shown)
                && shown.group().equals(group.name())
                && shown.holder().equals(from)
                && places.containsKey(from)
                && shown.expires().isAfter(clock.instant())
                && !withdrawn.contains(shown.serial());
    }

    private boolean isTooMuch(Slot slot, Bytes payload) {
        return !places.containsKey(slot.origin())
                || slot.number() < 0
                || slot.number() >= group.maxBroadcasts()
                || payload.size() > group.maxPayload();
    }

    private void tellAll(List<QuorumAction> out, Kind kind, Slot slot, Bytes payload) {
        int first = places.get(own.holder());
        for (int step = 0; step < size; step++) {
            out.add(new Send(group.members().get((first + step) % size), new QuorumMessage(kind, slot, payload, own)));
        }
    }
}
