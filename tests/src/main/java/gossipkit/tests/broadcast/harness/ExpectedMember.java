package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastMessage.Prune;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.broadcast.MessageId;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.tests.RuleBroken;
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
     * @param clause the clause that is broken if something else happens; it depends on what
     */
    record Expected(Function<Actions, String> clause, Actions actions) {

        Expected(String clause, Actions actions) {
            this(found -> clause, actions);
        }
    }

    private static final String KEPT = "M1.newest-are-remembered";
    private static final String DROPPED = "M1.oldest-is-forgotten";
    private static final String AS_A_PEER = "P2.handled-like-any-other";
    private static final String NO_PEER = "P2.makes-no-peer";

    private final BroadcastSettings settings;
    private final Set<Address> eager = new HashSet<>();
    private final Set<Address> lazy = new HashSet<>();
    private final Map<Address, Set<MessageId>> dropped = new HashMap<>();
    private final Map<MessageId, Bytes> remembered = new LinkedHashMap<>();
    private final Set<MessageId> forgotten = new HashSet<>();
    private final Map<MessageId, Set<Address>> announcers = new HashMap<>();
    private final Set<MessageId> announcedByStrangers = new HashSet<>();
    /** When each message was announced while it was remembered. */
    private final Map<MessageId, Set<Long>> announcedLate = new HashMap<>();

    private final Map<MessageId, ExpectedSearch> searches = new TreeMap<>();
    private final ExpectedAnnouncements announcements;
    private String peersClause = "P1.new-peer-is-eager";

    ExpectedMember(BroadcastSettings settings) {
        this.settings = settings;
        this.announcements = new ExpectedAnnouncements(settings.announceDelay().toMillis());
    }

    Expected up(Address peer) {
        boolean isNew = !isPeer(peer) && !peer.equals(Member.address(Member.SELF));
        if (isNew) {
            eager.add(peer);
        }
        peersClause = isNew ? "P1.new-peer-is-eager" : "P1.known-peer-stays";
        return new Expected("P1.nothing-is-sent", Actions.NONE);
    }

    /** Timers are about to run out. */
    void waits() {
        peersClause = searches.isEmpty() ? "A1.links-stay" : "G2.holder-becomes-eager";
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
        peersClause = "P1.down-is-no-peer";
        return new Expected("P1.nothing-is-sent", Actions.NONE);
    }

    /** The application says something, under a name that the member has chosen. */
    Expected broadcast(Gossip message, long now) {
        peersClause = "B3.links-stay";
        Address self = message.id().origin();
        Actions due = spread(message, self, now);
        return new Expected(found -> Clauses.ofNewMessage(self, due, found), due);
    }

    Expected gossip(Address from, Gossip message, long now) {
        if (remembered.containsKey(message.id())) {
            makeLazy(from, "B4.sender-becomes-lazy");
            announcements.isKnownTo(from, message.id());
            return new Expected(
                    found -> clauseFor(
                            from,
                            found,
                            isFull() && !found.delivered().isEmpty() ? KEPT : Clauses.ofDuplicate(from, found)),
                    Actions.NONE.send(new Prune(), List.of(from)));
        }
        makeEager(from, "B2.sender-becomes-eager");
        String ifTakenForOld = forgotten.contains(message.id()) ? DROPPED : "B2.unknown-id-is-new";
        Actions due = spread(message, from, now);
        return new Expected(
                found -> clauseFor(
                        from,
                        found,
                        found.sent(Prune.class).isEmpty() ? Clauses.ofNewMessage(from, due, found) : ifTakenForOld),
                due);
    }

    private boolean isFull() {
        return remembered.size() == settings.maxRemembered();
    }

    /** A class that does nothing for an address that is no peer breaks P2. */
    private String clauseFor(Address from, Actions found, String clause) {
        boolean acts = !found.all().isEmpty() && List.of("M1", "B3").contains(RuleBroken.ruleOf(clause));
        return isPeer(from) || acts ? clause : AS_A_PEER;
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
        makeLazy(from, "B5.sender-becomes-lazy");
        return new Expected(isPeer(from) ? "B5.no-answer" : AS_A_PEER, Actions.NONE);
    }

    Expected iHave(Address from, Set<MessageId> ids, long now) {
        for (MessageId id : ids) {
            announcers.computeIfAbsent(id, same -> new HashSet<>()).add(from);
            announcements.isKnownTo(from, id);
            if (!isPeer(from)) {
                announcedByStrangers.add(id);
            }
            if (remembered.containsKey(id)) {
                announcedLate.computeIfAbsent(id, same -> new HashSet<>()).add(now);
            } else {
                searches.computeIfAbsent(
                                id,
                                same -> new ExpectedSearch(
                                        settings.graftTimeout().toMillis(),
                                        settings.retryTimeout().toMillis()))
                        .announce(from, ids.size() == 1, now);
            }
        }
        peersClause = clauseFor(from, "G1.links-stay");
        return new Expected("G1.no-answer", Actions.NONE);
    }

    Expected graft(Address from, MessageId id) {
        makeEager(from, "G4.sender-becomes-eager");
        Bytes payload = remembered.get(id);
        if (payload == null) {
            return new Expected(forgotten.contains(id) ? DROPPED : "G4.only-if-remembered", Actions.NONE);
        }
        announcements.isKnownTo(from, id);
        String clause = isFull() ? KEPT : "G4.answered-with-the-message";
        return new Expected(
                isPeer(from) ? clause : AS_A_PEER, Actions.NONE.send(new Gossip(id, payload), List.of(from)));
    }

    /** It has asked that peer for a message (G2). */
    void asks(Address holder, ExpectedSearch search, long now) {
        search.ask(holder, now);
        makeEager(holder, "G2.holder-becomes-eager");
    }

    private void makeEager(Address peer, String clause) {
        if (lazy.remove(peer)) {
            eager.add(peer);
        }
        peersClause = clauseFor(peer, clause);
    }

    private void makeLazy(Address peer, String clause) {
        if (eager.remove(peer)) {
            lazy.add(peer);
        }
        peersClause = clauseFor(peer, clause);
    }

    /** For an address that is no peer, it is P2 that demands the same as that rule. */
    private String clauseFor(Address from, String clause) {
        return isPeer(from) ? clause : NO_PEER;
    }

    /** The clause by which a holder of that message has to be asked. */
    String searchClause(MessageId id, ExpectedSearch search) {
        if (forgotten.contains(id)) {
            return DROPPED;
        } else if (announcedByStrangers.contains(id)) {
            return AS_A_PEER;
        } else if (!search.isFirstWait()) {
            return "G2.next-holder-is-asked";
        }
        return search.isRepeatedAlone() ? "G3" : "G2.a-holder-is-asked";
    }

    private boolean isPeer(Address address) {
        return eager.contains(address) || lazy.contains(address);
    }

    /**
     * The clause that a wrong set of peers breaks: the one that decided last who is eager and who is lazy. But several
     * holders may be asked between two looks, and a stranger among them need not be the last.
     */
    String peersClause(Set<Address> found) {
        boolean hasStranger = found != null && !found.stream().allMatch(this::isPeer);
        return hasStranger && peersClause.startsWith("G2") ? NO_PEER : peersClause;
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

    /** The clause that forbids a Graft to somebody who is no holder of that message. */
    String clauseAgainstAsking(Address peer, MessageId id) {
        if (wasDropped(peer, id)) {
            return "P3.not-asked";
        }
        if (!remembers(id)) {
            return "G2.only-holders-once";
        }
        return !announcedLate.containsKey(id) ? "G2.not-after-it-came" : isFull() ? KEPT : "G1.only-missing-messages";
    }

    /** Whether an IHave named that message at that time, while it was remembered. */
    boolean wasAnnouncedLate(MessageId id, long atMillis) {
        return announcedLate.getOrDefault(id, Set.of()).contains(atMillis);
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
