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
import java.util.function.Function;

/** What one member should do and hold, by the rules, word for word. Calls return what should be sent and delivered. */
final class ExpectedMember {

    /**
     * What should happen in a call.
     *
     * @param rule the rule that is broken if something else happens; it depends on what
     */
    record Expected(Function<Actions, String> rule, Actions actions) {

        Expected(String rule, Actions actions) {
            this(found -> rule, actions);
        }
    }

    private final BroadcastSettings settings;
    private final Set<Address> eager = new HashSet<>();
    private final Set<Address> lazy = new HashSet<>();
    private final Map<Address, Set<MessageId>> dropped = new HashMap<>();
    private final Map<MessageId, Bytes> remembered = new LinkedHashMap<>();
    private final Set<MessageId> forgotten = new HashSet<>();
    private final Map<MessageId, Set<Address>> announcers = new HashMap<>();
    private final Set<MessageId> announcedByStrangers = new HashSet<>();
    private final Set<MessageId> announcedLate = new HashSet<>();
    private final Map<MessageId, ExpectedSearch> searches = new TreeMap<>();
    private final ExpectedAnnouncements announcements;
    private String peersRule = "P1";

    ExpectedMember(BroadcastSettings settings) {
        this.settings = settings;
        this.announcements = new ExpectedAnnouncements(settings.announceDelay().toMillis());
    }

    Expected up(Address peer) {
        if (!lazy.contains(peer) && !peer.equals(Member.address(Member.SELF))) {
            eager.add(peer);
        }
        peersRule = "P1";
        return new Expected("P1", Actions.NONE);
    }

    Expected down(Address peer, long now) {
        eager.remove(peer);
        lazy.remove(peer);
        Set<MessageId> ids = dropped.computeIfAbsent(peer, same -> new HashSet<>());
        ids.addAll(announcements.allowed(peer));
        searches.keySet().stream()
                .filter(id -> searches.get(id).hasHolder(peer))
                .forEach(ids::add);
        announcements.drop(peer);
        searches.values().forEach(search -> search.drop(peer, now));
        peersRule = "P1";
        return new Expected("P3", Actions.NONE);
    }

    /** The application says something, under a name that the member has chosen. */
    Expected broadcast(Gossip message, long now) {
        peersRule = "B3";
        return new Expected("B3", spread(message, message.id().origin(), now));
    }

    Expected gossip(Address from, Gossip message, long now) {
        if (remembered.containsKey(message.id())) {
            makeLazy(from, "B4");
            announcements.isKnownTo(from, message.id());
            return new Expected(
                    found -> ruleFor(from, found, isFull() && !found.delivered().isEmpty() ? "M1" : "B4"),
                    Actions.NONE.send(new Prune(), List.of(from)));
        }
        makeEager(from, "B2");
        String ifTakenForOld = forgotten.contains(message.id()) ? "M1" : "B2";
        return new Expected(
                found -> ruleFor(from, found, found.sent(Prune.class).isEmpty() ? "B3" : ifTakenForOld),
                spread(message, from, now));
    }

    private boolean isFull() {
        return remembered.size() == settings.maxRemembered();
    }

    /** A class that does nothing for an address that is no peer breaks P2. */
    private String ruleFor(Address from, Actions found, String rule) {
        return isPeer(from) || !found.all().isEmpty() && (rule.equals("M1") || rule.equals("B3")) ? rule : "P2";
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
        return new Expected(ruleFor(from, "B5"), Actions.NONE);
    }

    Expected iHave(Address from, Set<MessageId> ids, long now) {
        for (MessageId id : ids) {
            announcers.computeIfAbsent(id, same -> new HashSet<>()).add(from);
            announcements.isKnownTo(from, id);
            if (!isPeer(from)) {
                announcedByStrangers.add(id);
            }
            if (remembered.containsKey(id)) {
                announcedLate.add(id);
            } else {
                searches.computeIfAbsent(
                                id,
                                same -> new ExpectedSearch(
                                        settings.graftTimeout().toMillis(),
                                        settings.retryTimeout().toMillis()))
                        .announce(from, now);
            }
        }
        peersRule = ruleFor(from, "G1");
        return new Expected("G1", Actions.NONE);
    }

    Expected graft(Address from, MessageId id) {
        makeEager(from, "G4");
        Bytes payload = remembered.get(id);
        if (payload == null) {
            return new Expected(forgotten.contains(id) ? "M1" : "G4", Actions.NONE);
        }
        announcements.isKnownTo(from, id);
        return new Expected(
                ruleFor(from, isFull() ? "M1" : "G4"), Actions.NONE.send(new Gossip(id, payload), List.of(from)));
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
        if (forgotten.contains(id)) {
            return "M1";
        } else if (announcedByStrangers.contains(id)) {
            return "P2";
        }
        return search.isRepeated() ? "G3" : "G2";
    }

    private boolean isPeer(Address address) {
        return eager.contains(address) || lazy.contains(address);
    }

    /**
     * The rule that a wrong set of peers breaks: the one that decided last who is eager and who is lazy. But several
     * holders may be asked between two looks, and a stranger among them need not be the last.
     */
    String peersRule(Set<Address> found) {
        boolean hasStranger = found != null && !found.stream().allMatch(this::isPeer);
        return hasStranger && peersRule.equals("G2") ? "P2" : peersRule;
    }

    Set<Address> eager() {
        return eager;
    }

    Set<Address> lazy() {
        return lazy;
    }

    /** Whether the peer has gone down while that id waited for it, or while it was a holder of that message (P3). */
    boolean wasDropped(Address peer, MessageId id) {
        return dropped.getOrDefault(peer, Set.of()).contains(id);
    }

    /** The rule that forbids a Graft to somebody who is no holder of that message. */
    String ruleAgainstAsking(Address peer, MessageId id) {
        if (wasDropped(peer, id)) {
            return "P3";
        }
        return !announcedLate.contains(id) || !remembers(id) ? "G2" : isFull() ? "M1" : "G1";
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
