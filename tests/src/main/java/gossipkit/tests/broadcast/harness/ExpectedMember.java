package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastMessage.Prune;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.broadcast.MessageId;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What one member should do and hold, by the rules, word for word. Calls return what should be sent and delivered. */
final class ExpectedMember {

    /**
     * What should happen in a call.
     *
     * @param rule the rule that demands it
     */
    record Expected(String rule, Actions actions) {}

    private final BroadcastSettings settings;
    private final Set<Address> eager = new HashSet<>();
    private final Set<Address> lazy = new HashSet<>();
    private final Set<Address> gone = new HashSet<>();
    private final Map<MessageId, Bytes> remembered = new LinkedHashMap<>();
    private final Set<MessageId> forgotten = new HashSet<>();
    private final Map<MessageId, Set<Address>> announcers = new HashMap<>();
    private final Set<MessageId> announcedByStrangers = new HashSet<>();
    private final Map<MessageId, ExpectedSearch> searches = new TreeMap<>();
    private final ExpectedAnnouncements announcements;
    private String peersRule = "P1";

    ExpectedMember(BroadcastSettings settings) {
        this.settings = settings;
        this.announcements = new ExpectedAnnouncements(settings.announceDelay().toMillis());
    }

    Expected up(Address peer) {
        if (!lazy.contains(peer)) {
            eager.add(peer);
        }
        gone.remove(peer);
        peersRule = "P1";
        return new Expected("P1", Actions.NONE);
    }

    Expected down(Address peer, long now) {
        eager.remove(peer);
        lazy.remove(peer);
        gone.add(peer);
        announcements.drop(peer);
        searches.values().forEach(search -> search.drop(peer, now));
        peersRule = "P1";
        return new Expected("P3", Actions.NONE);
    }

    /** The application says something, under a name that the member has chosen. */
    Expected broadcast(Gossip message, long now) {
        return new Expected("B3", spread(message, message.id().origin(), now));
    }

    Expected gossip(Address from, Gossip message, long now) {
        if (remembered.containsKey(message.id())) {
            makeLazy(from, "B4");
            announcements.isKnownTo(from, message.id());
            return new Expected(
                    forgotten.isEmpty() ? ruleFor(from, "B4") : "M1", Actions.NONE.send(new Prune(), List.of(from)));
        }
        makeEager(from, "B2");
        return new Expected(forgotten.contains(message.id()) ? "M1" : ruleFor(from, "B3"), spread(message, from, now));
    }

    private Actions spread(Gossip message, Address from, long now) {
        remember(message);
        Optional.ofNullable(searches.get(message.id())).ifPresent(ExpectedSearch::found);
        Set<Address> announcedBy = announcers.getOrDefault(message.id(), Set.of());
        lazy.stream()
                .filter(peer -> !peer.equals(from))
                .forEach(peer -> announcements.add(peer, message.id(), !announcedBy.contains(peer), now));
        List<Address> receivers =
                eager.stream().filter(peer -> !peer.equals(from)).toList();
        return Actions.NONE.deliver(message).send(message, receivers);
    }

    /** M1. */
    private void remember(Gossip message) {
        remembered.put(message.id(), message.payload());
        if (remembered.size() > settings.maxRemembered()) {
            MessageId oldest = remembered.keySet().iterator().next();
            remembered.remove(oldest);
            forgotten.add(oldest);
            announcements.forget(oldest);
        }
    }

    Expected prune(Address from) {
        makeLazy(from, "B5");
        return new Expected("B5", Actions.NONE);
    }

    Expected iHave(Address from, Set<MessageId> ids, long now) {
        for (MessageId id : ids) {
            announcers.computeIfAbsent(id, same -> new HashSet<>()).add(from);
            announcements.isKnownTo(from, id);
            if (!isPeer(from)) {
                announcedByStrangers.add(id);
            }
            if (!remembered.containsKey(id)) {
                searches.computeIfAbsent(
                                id,
                                same -> new ExpectedSearch(
                                        settings.graftTimeout().toMillis(),
                                        settings.retryTimeout().toMillis()))
                        .announce(from, now);
            }
        }
        return new Expected("G1", Actions.NONE);
    }

    Expected graft(Address from, MessageId id) {
        makeEager(from, "G4");
        Bytes payload = remembered.get(id);
        if (payload == null) {
            return new Expected(forgotten.contains(id) ? "M1" : "G4", Actions.NONE);
        }
        announcements.isKnownTo(from, id);
        return new Expected(ruleFor(from, "G4"), Actions.NONE.send(new Gossip(id, payload), List.of(from)));
    }

    /** It has asked that peer for a message (G2). */
    void asks(Address holder, ExpectedSearch search, long now) {
        search.ask(holder, now);
        makeEager(holder, "G2");
    }

    private void makeEager(Address peer, String rule) {
        if (lazy.remove(peer)) {
            eager.add(peer);
        }
        peersRule = ruleFor(peer, rule);
    }

    private void makeLazy(Address peer, String rule) {
        if (eager.remove(peer)) {
            lazy.add(peer);
        }
        peersRule = ruleFor(peer, rule);
    }

    /** For an address that is no peer, it is P2 that demands the same as that rule. */
    private String ruleFor(Address from, String rule) {
        return isPeer(from) ? rule : "P2";
    }

    /** The rule by which a holder of that message has to be asked. */
    String searchRule(MessageId id, ExpectedSearch search) {
        if (announcedByStrangers.contains(id)) {
            return "P2";
        }
        return search.isRepeated() ? "G3" : "G2";
    }

    private boolean isPeer(Address address) {
        return eager.contains(address) || lazy.contains(address);
    }

    /** The rule that decided last who is eager and who is lazy. */
    String peersRule() {
        return peersRule;
    }

    Set<Address> eager() {
        return eager;
    }

    Set<Address> lazy() {
        return lazy;
    }

    /** Whether it was a peer, and has gone down. */
    boolean isGone(Address peer) {
        return gone.contains(peer);
    }

    boolean remembers(MessageId id) {
        return remembered.containsKey(id);
    }

    Map<MessageId, ExpectedSearch> searches() {
        return searches;
    }

    ExpectedAnnouncements announcements() {
        return announcements;
    }
}
