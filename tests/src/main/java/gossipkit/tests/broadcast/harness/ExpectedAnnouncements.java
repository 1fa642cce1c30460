package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.MessageId;
import gossipkit.net.Address;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Which ids should wait for whom (A1). Whether one timer serves all peers or each has its own is free, so an IHave may
 * come one delay after any id has begun to wait.
 */
final class ExpectedAnnouncements {

    /** @param certain whether it must be announced; if not, it may be */
    private record Waiting(long since, boolean certain) {}

    private final long delayMillis;
    private final Map<Address, Map<MessageId, Waiting>> waiting = new HashMap<>();
    private final Set<Long> instants = new HashSet<>();
    private boolean anySent;

    ExpectedAnnouncements(long delayMillis) {
        this.delayMillis = delayMillis;
    }

    void add(Address peer, MessageId id, boolean certain, long now) {
        waiting.computeIfAbsent(peer, address -> new TreeMap<>()).put(id, new Waiting(now, certain));
        instants.add(now + delayMillis);
    }

    /** The peer has shown that it knows the message, or was sent it: whether it is still told is free. */
    void isKnownTo(Address peer, MessageId id) {
        waitingFor(peer).computeIfPresent(id, (same, waits) -> new Waiting(waits.since(), false));
    }

    /** The message is forgotten: whether it is still announced is free. */
    void forget(MessageId id) {
        waiting.keySet().forEach(peer -> isKnownTo(peer, id));
    }

    void drop(Address peer) {
        waiting.remove(peer);
    }

    /** An IHave has gone to that peer. */
    void sent(Address peer) {
        anySent = true;
        drop(peer);
    }

    boolean isAnySent() {
        return anySent;
    }

    /** When an id that waits for that peer must be announced at the latest. */
    long deadline(Address peer, MessageId id) {
        return waitingFor(peer).get(id).since() + delayMillis;
    }

    boolean mayComeAt(long now) {
        return instants.contains(now);
    }

    /** The ids that an IHave to that peer may have. */
    Set<MessageId> allowed(Address peer) {
        return waitingFor(peer).keySet();
    }

    /** An id that an IHave to that peer must have, and that is not among these. */
    Optional<MessageId> lackingIn(Set<MessageId> announced, Address peer) {
        return waitingFor(peer).entrySet().stream()
                .filter(id -> id.getValue().certain() && !announced.contains(id.getKey()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** An id that should have been announced to that peer by now. */
    Optional<MessageId> overdue(Address peer, long now) {
        return waitingFor(peer).entrySet().stream()
                .filter(id -> id.getValue().certain() && id.getValue().since() + delayMillis <= now)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private Map<MessageId, Waiting> waitingFor(Address peer) {
        return waiting.getOrDefault(peer, new TreeMap<>());
    }
}
