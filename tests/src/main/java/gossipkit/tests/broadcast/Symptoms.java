package gossipkit.tests.broadcast;

import static gossipkit.tests.Demands.demandNoSymptom;
import static gossipkit.tests.broadcast.harness.Messages.PRUNE;
import static gossipkit.tests.broadcast.harness.Messages.gossip;
import static gossipkit.tests.broadcast.harness.Messages.graft;
import static gossipkit.tests.broadcast.harness.Messages.iHave;

import gossipkit.broadcast.BroadcastAction.Send;
import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastMessage.Graft;
import gossipkit.broadcast.BroadcastMessage.Prune;
import gossipkit.broadcast.MessageId;
import gossipkit.tests.SymptomSearch;
import gossipkit.tests.broadcast.harness.Actions;
import gossipkit.tests.broadcast.harness.Member;
import gossipkit.tests.broadcast.harness.Messages;
import gossipkit.tests.protocol.Guard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tests one member for the classic mistakes of "broadcast". It uses no model, so other bugs cannot hide them. */
final class Symptoms {

    /** A Graft within this time counts as immediate: the message had no time to come through the tree. */
    private static final Duration AT_ONCE = Duration.ofMillis(2);

    /** A wait that ends after the first Graft is due, and before the second. */
    private static final Duration FIRST_GRAFT = Duration.ofMillis(550);

    private static final Duration ALL_GRAFTS = Duration.ofSeconds(2);

    /** Distinguishes asking the next holder (a peer that announced the id) late from never asking it. */
    private static final Duration LONG_WAIT = Duration.ofMinutes(1);

    private static final Gossip NEWS = gossip(1);
    private static final Gossip EARLIER = gossip(9);

    /** The call sequences that prepare a member with the peers node2 and node3 before a mistake is tested. */
    private static final List<Consumer<Member>> PREPARATIONS = List.of(
            member -> {},
            member -> member.hear(3, PRUNE),
            member -> List.of(2, 3).forEach(peer -> member.hear(peer, PRUNE)),
            member -> List.of(4, 5).forEach(member::up),
            member -> {
                List.of(2, 3).forEach(peer -> member.hear(peer, EARLIER));
                member.hear(3, gossip(8));
            },
            member -> {
                member.hear(3, iHave(EARLIER));
                member.pass(FIRST_GRAFT);
                member.hear(3, EARLIER);
                member.pass(ALL_GRAFTS);
            },
            member -> {
                List.of(2, 3).forEach(peer -> member.hear(peer, EARLIER));
                member.hear(3, graft(EARLIER));
            });

    private Symptoms() {}

    private static Member after(Consumer<Member> prepare) {
        Member member = new Member(2, 3);
        prepare.accept(member);
        return member;
    }

    /** Mistake A: a duplicate makes its sender lazy (it gets only ids), but no Prune tells it. Varies who spoke. */
    static void demandBothEndsAreCut() {
        SymptomSearch.inEach(PREPARATIONS, prepare -> {
            Member member = after(prepare);
            member.hear(2, NEWS);
            List.of(3, 2).forEach(peer -> demandPruneIfCut(member, peer, NEWS));
        });
        SymptomSearch.inEach(List.of(2, 3), origin -> {
            Member member = new Member(2, 3, 4);
            Gossip ofPeer = new Gossip(new MessageId(Member.address(origin), 1), NEWS.payload());
            member.hear(2, ofPeer);
            demandPruneIfCut(member, 3, ofPeer);
            member.broadcast(EARLIER.payload()).messages(Gossip.class).forEach(own -> demandPruneIfCut(member, 4, own));
        });
    }

    private static void demandPruneIfCut(Member member, int peer, Gossip duplicate) {
        boolean wasLazy = isLazy(member, peer);
        boolean sentPrune = member.hear(peer, duplicate).receivers(Prune.class).contains(Member.address(peer));
        demandNoSymptom(
                "B4.sender-gets-prune",
                !sentPrune && !wasLazy && isLazy(member, peer),
                "Prune to node" + peer + ", which is lazy now",
                "no Prune to node" + peer);
    }

    private static boolean isLazy(Member member, int peer) {
        return Guard.call("node1", "lazyPeers()", member.protocol()::lazyPeers).contains(Member.address(peer));
    }

    /** Mistake B: an announcement is answered at once. Tests a first holder, a second holder, and several ids. */
    static void demandPatience() {
        SymptomSearch.inEach(PREPARATIONS, prepare -> {
            Member member = after(prepare);
            demandNoGraftAtOnce(member, 3, NEWS);
            demandNoGraftAtOnce(member, 2, NEWS);
            demandNoGraftAtOnce(
                    member,
                    3,
                    IntStream.rangeClosed(11, 22).mapToObj(Messages::gossip).toArray(Gossip[]::new));
        });
    }

    private static void demandNoGraftAtOnce(Member member, int holder, Gossip... messages) {
        List<Graft> grafts =
                new ArrayList<>(member.hear(holder, iHave(messages)).messages(Graft.class));
        grafts.addAll(member.pass(AT_ONCE).messages(Graft.class));
        boolean asks = Stream.of(messages).map(Messages::graft).anyMatch(grafts::contains);
        demandNoSymptom("G1.no-answer", asks, "no Graft yet", "a Graft at once");
    }

    /** Mistake C: only the first holder is asked. The second announces early or late, and the first may go down. */
    static void demandNextHolderIsAsked() {
        SymptomSearch.inEach(PREPARATIONS, prepare -> demandBothAreAsked(after(prepare), Duration.ZERO, NEWS));
        SymptomSearch.inEach(
                List.of(Duration.ZERO, FIRST_GRAFT), gap -> demandBothAreAsked(new Member(2, 3), gap, NEWS, gossip(2)));
        SymptomSearch.inEach(List.of(new Member(2, 3)), member -> {
            List<Send> grafts = announceTwice(member, Duration.ZERO, NEWS);
            grafts.addAll(member.pass(FIRST_GRAFT).sent(Graft.class));
            if (grafts.size() == 1) {
                grafts.addAll(member.down(grafts.get(0).to().equals(Member.address(2)) ? 2 : 3)
                        .sent(Graft.class));
                demandSecondGraft(member, grafts, NEWS);
            }
        });
    }

    private static void demandBothAreAsked(Member member, Duration gap, Gossip... messages) {
        demandSecondGraft(member, announceTwice(member, gap, messages), messages);
    }

    /** node2 announces, and then node3. Returns the Grafts so far. */
    private static List<Send> announceTwice(Member member, Duration gap, Gossip... messages) {
        List<Send> grafts = new ArrayList<>(member.hear(2, iHave(messages)).sent(Graft.class));
        grafts.addAll(member.pass(gap).sent(Graft.class));
        grafts.addAll(member.hear(3, iHave(messages)).sent(Graft.class));
        return grafts;
    }

    private static void demandSecondGraft(Member member, List<Send> grafts, Gossip... messages) {
        grafts.addAll(member.pass(ALL_GRAFTS).sent(Graft.class));
        for (Gossip message : messages) {
            if (holdersAsked(grafts, message) == 1) {
                grafts.addAll(member.pass(LONG_WAIT).sent(Graft.class));
            }
            demandNoSymptom(
                    "G2.next-holder-is-asked",
                    holdersAsked(grafts, message) == 1,
                    member.words().of(Actions.NONE.send(graft(message), 2, 3)) + ", one after the other",
                    "only one of them is asked for it within a minute");
        }
    }

    private static long holdersAsked(List<Send> grafts, Gossip message) {
        return grafts.stream()
                .filter(send -> send.message().equals(graft(message)))
                .distinct()
                .count();
    }

    /** Mistake D: numbers start again after a restart. Three processes must share an id, as two may do so by chance. */
    static void demandNumbersDoNotBeginAgain() {
        Consumer<Member> linked = member -> member.up(2);
        SymptomSearch.inEach(List.of(linked, member -> {}, linked.andThen(member -> member.hear(2, NEWS))), prepare -> {
            Member member = new Member();
            Set<MessageId> shared = idsOfOneProcess(member, prepare);
            // A subject that gives all these messages the same id has a different bug.
            boolean hasDistinctIds = shared.size() > 1;
            for (int restarts = 0; restarts < 2 && !shared.isEmpty(); restarts++) {
                member.restart();
                shared.retainAll(idsOfOneProcess(member, prepare));
            }
            demandNoSymptom(
                    "B1.new-after-restart",
                    hasDistinctIds && !shared.isEmpty(),
                    "ids that no earlier process has used",
                    "an id of the first process comes again after each restart");
        });
    }

    private static Set<MessageId> idsOfOneProcess(Member member, Consumer<Member> prepare) {
        prepare.accept(member);
        Set<MessageId> ids = new HashSet<>();
        for (int message = 0; message < 3; message++) {
            Actions actions = member.broadcast(EARLIER.payload());
            actions.delivered().forEach(delivery -> ids.add(delivery.id()));
            actions.messages(Gossip.class).forEach(sent -> ids.add(sent.id()));
        }
        return ids;
    }
}
