package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.BroadcastAction.Deliver;
import gossipkit.broadcast.BroadcastAction.Send;
import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastMessage.Graft;
import gossipkit.broadcast.BroadcastMessage.IHave;
import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.broadcast.MessageId;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.sim.Step;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.broadcast.harness.ExpectedMember.Expected;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** A run of one member with a model beside it. After each step, what it did and what it holds is compared. */
public final class History {

    /** In milliseconds: announceDelay, graftTimeout, and retryTimeout. The model needs the last to be no longer. */
    static final List<List<Integer>> DELAYS =
            List.of(List.of(50, 500, 200), List.of(1_100, 330, 70), List.of(7, 1_250, 1_250), List.of(200, 200, 1));

    private static final int LAST_PEER = 4;
    private static final Bytes WORDS = Bytes.of((byte) 0);

    private final Set<String> rules;
    private final int[] peers;
    private final Member member;
    private final BroadcastWords words;
    private final ExpectedMember expected;
    private Gossip ownLast = Messages.gossip(1);

    private History(BroadcastSettings settings, int lastPeer, Set<String> rules) {
        this.rules = rules;
        this.peers = IntStream.rangeClosed(2, lastPeer).toArray();
        this.member = new Member(settings, peers);
        this.words = member.words();
        this.expected = new ExpectedMember(settings);
        for (int peer : peers) {
            expected.up(Member.address(peer));
        }
    }

    /** Plays the steps, beginning with three peers or as many as the steps name, and looks at what those rules demand. */
    public static void demand(BroadcastSettings settings, List<Input> inputs, String... rules) {
        BroadcastSettings changed = settings;
        for (Input input : inputs) {
            if (input.kind() == Input.Kind.DELAYS) {
                List<Duration> delays = DELAYS.get(input.message()).stream()
                        .map(Duration::ofMillis)
                        .toList();
                changed = new BroadcastSettings(delays.get(0), delays.get(1), delays.get(2), changed.maxRemembered());
            } else if (input.kind() == Input.Kind.MEMORY && List.of(rules).contains("M1")) {
                // Forgetting is a task of its own.
                changed = changed.withMaxRemembered(input.message());
            }
        }
        int lastPeer = inputs.stream().mapToInt(Input::peer).reduce(LAST_PEER, Math::max);
        History history = new History(changed, lastPeer, Set.of(rules));
        inputs.forEach(history::play);
    }

    private void play(Input input) {
        Address peer = Member.address(input.peer());
        Gossip message = input.message() == 0 ? ownLast : Messages.ofHistory(input.message());
        long now = member.now();
        switch (input.kind()) {
            case BROADCAST -> broadcast();
            case GOSSIP -> compare(expected.gossip(peer, message, now), member.hear(input.peer(), message));
            case PRUNE -> compare(expected.prune(peer), member.hear(input.peer(), Messages.PRUNE));
            case PASS -> pass(Duration.ofMillis(input.millis()));
            case I_HAVE -> announce(input.peer(), message);
            case I_HAVE_ALL ->
                announce(
                        input.peer(),
                        IntStream.rangeClosed(1, input.message())
                                .mapToObj(Messages::ofHistory)
                                .toArray(Gossip[]::new));
            case DELAYS, MEMORY -> {
                // They hold from the start.
            }
            case GRAFT ->
                compare(expected.graft(peer, message.id()), member.hear(input.peer(), Messages.graft(message)));
            case UP -> compare(expected.up(peer), member.up(input.peer()));
            case DOWN -> compare(expected.down(peer, now), member.down(input.peer()));
            default -> throw new IllegalArgumentException("no such step: " + input.kind());
        }
        comparePeers("eager peers: ", expected.eager(), member.protocol().eagerPeers());
        comparePeers("lazy peers: ", expected.lazy(), member.protocol().lazyPeers());
    }

    private void announce(int peer, Gossip... messages) {
        IHave announcement = Messages.iHave(messages);
        compare(
                expected.iHave(Member.address(peer), announcement.ids(), member.now()),
                member.hear(peer, announcement));
    }

    private void broadcast() {
        Actions found = member.broadcast(WORDS);
        List<Deliver> delivered = found.delivered();
        if (delivered.size() == 1) {
            ownLast = new Gossip(delivered.get(0).id(), WORDS);
            compare(expected.broadcast(ownLast, member.now()), found);
        } else {
            broken("B3", "one message delivered", words.of(found));
        }
    }

    private void pass(Duration howLong) {
        for (Step<BroadcastProtocol> timer : member.timersIn(howLong)) {
            compare(new Expected("A1", Actions.NONE), Actions.of(List.of(timer)), timer.atMillis());
        }
        demandNothingOverdue(member.now());
    }

    private void compare(Expected demanded, Actions found) {
        compare(demanded, found, member.now());
    }

    /** When ids are announced and messages asked for is partly free; all else is not. */
    private void compare(Expected demanded, Actions found, long now) {
        List<Send> announcements = found.sent(IHave.class);
        List<Send> requests = found.sent(Graft.class);
        Actions rest = found.only(action -> !announcements.contains(action) && !requests.contains(action));
        if (!rest.isSameAs(demanded.actions())) {
            broken(demanded.rule(), words.of(demanded.actions()), words.of(rest));
        }
        announcements.forEach(send -> compareAnnouncement(send.to(), ((IHave) send.message()).ids(), now));
        requests.forEach(send -> compareRequest(send.to(), ((Graft) send.message()).id(), now));
    }

    private void comparePeers(String what, Set<Address> demanded, Set<Address> found) {
        if (!demanded.equals(found)) {
            broken(expected.peersRule(), what + words.of(demanded), found == null ? "null" : words.of(found));
        }
    }

    private void compareAnnouncement(Address to, Set<MessageId> ids, long now) {
        ExpectedAnnouncements waiting = expected.announcements();
        String found = words.of(new Actions(List.of(new Send(to, new IHave(ids))))) + " at " + now + " ms";
        for (MessageId id : ids) {
            if (!waiting.allowed(to).contains(id)) {
                broken(expected.isGone(to) ? "P3" : "A1", "no " + words.of(id) + " for " + words.of(Set.of(to)), found);
            }
        }
        waiting.lackingIn(ids, to).ifPresent(id -> broken(announcing(to), words.of(id) + " in that IHave, too", found));
        if (!waiting.mayComeAt(now)) {
            broken("A1", "an IHave one announceDelay after the first id began to wait", found);
        }
        waiting.drop(to);
    }

    private void compareRequest(Address to, MessageId id, long now) {
        String found = words.of(new Actions(List.of(new Send(to, new Graft(id))))) + " at " + now + " ms";
        ExpectedSearch search = expected.searches().get(id);
        if (search == null || !search.hasHolder(to)) {
            String why = expected.remembers(id) ? "for a message that is here" : "to somebody who is no holder of it";
            broken(expected.isGone(to) ? "P3" : "G2", "no Graft " + why, found);
        } else if (!search.mayAskAt(now)) {
            broken(search.isFirstWait() ? "G1" : "G2", "a Graft only when the wait is over", found);
        }
        if (search != null) {
            expected.asks(to, search, now);
        }
    }

    private void demandNothingOverdue(long now) {
        for (int number : peers) {
            Address peer = Member.address(number);
            expected.announcements()
                    .overdue(peer, now)
                    .ifPresent(id -> broken(
                            announcing(peer), "IHave " + words.of(id) + " to " + words.of(Set.of(peer)), "no IHave"));
        }
        expected.searches().forEach((id, search) -> {
            if (search.isOverdue(now)) {
                broken(expected.searchRule(id, search), "Graft " + words.of(id), "no Graft");
            }
        });
    }

    /** The rule by which that peer is told of what waits for it. */
    private String announcing(Address peer) {
        return expected.eager().contains(peer) ? "A2" : "B3";
    }

    private void broken(String rule, String demanded, String found) {
        if (rules.contains(rule)) {
            throw new RuleBroken(rule, demanded, found);
        }
    }
}
