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
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Has no counters and no flags: it logs each admitted message, repetitions too, and works out what to do from the log of
 * the slot. It remembers the answer for each certificate, good or bad, and returns its actions in reverse order.
 */
public final class QuorumMember implements Quorum {

    private record Entry(Address from, Kind kind, Bytes payload) {}

    private final Group group;
    private final Certificate own;
    private final Authority authority;
    private final InstantSource clock;
    private final Map<Slot, List<Entry>> logs = new HashMap<>();
    private final Map<Certificate, Boolean> genuine = new HashMap<>();
    private final List<Long> revocations = new ArrayList<>();
    private final List<Bytes> proposed = new ArrayList<>();

    public QuorumMember(Group group, Certificate own, Authority authority, InstantSource clock) {
        this.group = group;
        this.own = own;
        this.authority = authority;
        this.clock = clock;
    }

    @Override
    public List<QuorumAction> broadcast(Bytes payload) {
        if (payload.toArray().length > group.maxPayload() || proposed.size() >= group.maxBroadcasts()) {
            return Collections.singletonList(new Refuse());
        }
        proposed.add(payload);
        LinkedList<QuorumAction> actions = new LinkedList<>();
        send(actions, Kind.PROPOSE, new Slot(own.holder(), proposed.size() - 1), payload);
        return actions;
    }

    @Override
    public List<QuorumAction> handleMessage(Address from, QuorumMessage message) {
        if (!passes(Objects.requireNonNull(from), Objects.requireNonNull(message))) {
            return Collections.emptyList();
        }
        Slot slot = message.slot();
        List<Entry> log = logs.computeIfAbsent(slot, first -> new ArrayList<>());
        Set<String> before = stepsDue(slot, log);
        log.add(new Entry(from, message.kind(), message.payload()));
        Set<String> fresh = stepsDue(slot, log);
        fresh.removeAll(before);
        LinkedList<QuorumAction> actions = new LinkedList<>();
        for (String step : fresh) {
            if (step.equals("DELIVER")) {
                actions.addFirst(new Deliver(slot, message.payload()));
            } else {
                send(actions, Kind.valueOf(step), slot, message.payload());
            }
        }
        return actions;
    }

    @Override
    public void revoke(long serial) {
        revocations.add(serial);
    }

    private boolean passes(Address from, QuorumMessage message) {
        Certificate shown = message.certificate();
        long number = message.slot().number();
        return genuine.computeIfAbsent(shown, authority::verify)
                && clock.instant().compareTo(shown.expires()) < 0
                && !revocations.contains(shown.serial())
                && List.of(shown.group(), shown.holder()).equals(List.of(group.name(), from))
                && group.members().containsAll(List.of(from, message.slot().origin()))
                && Long.compareUnsigned(number, group.maxBroadcasts()) < 0
                && message.payload().size() <= group.maxPayload();
    }

    private Set<String> stepsDue(Slot slot, List<Entry> log) {
        Set<String> steps = new TreeSet<>();
        if (log.stream().anyMatch(entry -> entry.kind() == Kind.PROPOSE && entry.from().equals(slot.origin()))) {
            steps.add("ECHO");
        }
        int readies = mostVotes(log, Kind.READY);
        if (mostVotes(log, Kind.ECHO) > (group.members().size() + group.faults()) / 2.0 || readies > group.faults()) {
            steps.add("READY");
        }
        if (readies > 2 * group.faults()) {
            steps.add("DELIVER");
        }
        return steps;
    }

    private static int mostVotes(List<Entry> log, Kind kind) {
        Map<Address, Bytes> firsts = new HashMap<>();
        Map<Bytes, Integer> totals = new HashMap<>();
        for (Entry entry : log) {
            if (entry.kind() == kind && firsts.putIfAbsent(entry.from(), entry.payload()) == null) {
                totals.merge(entry.payload(), 1, Integer::sum);
            }
        }
        return totals.values().stream().max(Integer::compare).orElse(0);
    }

    private void send(LinkedList<QuorumAction> actions, Kind kind, Slot slot, Bytes payload) {
        group.members().forEach(to -> actions.addFirst(new Send(to, new QuorumMessage(kind, slot, payload, own))));
    }
}
