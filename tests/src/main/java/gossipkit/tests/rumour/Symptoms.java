package gossipkit.tests.rumour;

import static gossipkit.tests.Demands.demandNoSymptom;
import static gossipkit.tests.rumour.harness.Values.BOB;
import static gossipkit.tests.rumour.harness.Values.CAKE;
import static gossipkit.tests.rumour.harness.Values.CAT;
import static gossipkit.tests.rumour.harness.Values.DAN;
import static gossipkit.tests.rumour.harness.Values.ONE_PUSH;
import static gossipkit.tests.rumour.harness.Values.PEERS;
import static gossipkit.tests.rumour.harness.Values.PUSH_ONLY;
import static gossipkit.tests.rumour.harness.Values.RAIN;
import static gossipkit.tests.rumour.harness.Values.rumour;
import static gossipkit.tests.rumour.harness.Values.rumours;

import gossipkit.net.Address;
import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.tests.SymptomSearch;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.rumour.harness.Actions;
import gossipkit.tests.rumour.harness.Load;
import gossipkit.tests.rumour.harness.Member;
import gossipkit.tests.rumour.harness.Values;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tests one member for the classic mistakes of "rumour". It uses no model, so other bugs cannot hide them. */
final class Symptoms {

    /** A subject that merely waits for too many Knowns (answers "I knew that") stops pushing long before this tick. */
    private static final int TICKS_MAX = 40;

    /** With the usual settings, this many ticks include a pull tick and the tick after it. */
    private static final int QUIET_TICKS = 4;

    /** So many peers that a share of them, or their logarithm, is well above the fanout. */
    private static final int LARGE_PEER_COUNT = 1_000;

    /** A member that gets the rumour "cake" and {@code others} more, by {@code publish} or from a peer. */
    private record Situation(RumourSettings settings, List<Address> peers, boolean published, int others) {

        Rumour[] rumours() {
            return Stream.concat(Stream.of(CAKE), Values.rumours(others).stream())
                    .toArray(Rumour[]::new);
        }

        Member start() {
            Member ann = Member.start(settings);
            give(ann);
            return ann;
        }

        List<Actions> give(Member ann) {
            return Stream.of(rumours())
                    .map(rumour -> published ? ann.publish(rumour) : ann.hears(BOB, rumour))
                    .toList();
        }
    }

    private static final List<Situation> SITUATIONS = List.of(
            new Situation(PUSH_ONLY, PEERS, true, 0),
            new Situation(PUSH_ONLY, PEERS, false, 0),
            new Situation(PUSH_ONLY.withCoolAfter(5), List.of(BOB), true, 2),
            new Situation(ONE_PUSH.withCoolAfter(1).withMaxRumours(2), PEERS, false, 4),
            new Situation(RumourSettings.defaults(), PEERS, false, 2));

    private Symptoms() {}

    /** Mistake A: the member never stops pushing a rumour. */
    static void demandTellingEnds() {
        SymptomSearch.inEach(SITUATIONS, situation -> {
            Optional<Actions> last = pushUntilCold(situation.start(), situation.peers());
            demandNoSymptom(
                    "C1.cold-at-cool-after",
                    last.isPresent(),
                    "no Push after " + TICKS_MAX + " ticks whose Pushes were all answered by Known",
                    last.orElse(null));
        });
    }

    /** Answers each Push with a Known. Returns what a tick still pushes after {@link #TICKS_MAX} ticks, if anything. */
    private static Optional<Actions> pushUntilCold(Member ann, List<Address> peers) {
        int lastPush = 0;
        for (int tick = 1; tick <= lastPush + QUIET_TICKS; tick++) {
            Actions actions = ann.tick(peers);
            if (!pushed(actions).isEmpty()) {
                if (tick > TICKS_MAX) {
                    return Optional.of(actions);
                }
                lastPush = tick;
            }
            actions.sends(Push.class)
                    .forEach(send -> ann.learnsKnown(
                            send.to(), ((Push) send.message()).rumours().toArray(Rumour[]::new)));
        }
        return Optional.empty();
    }

    private static List<Rumour> pushed(Actions actions) {
        return actions.messages(Push.class).stream()
                .flatMap(push -> push.rumours().stream())
                .distinct()
                .toList();
    }

    /** Mistake B: a cold (no longer pushed) rumour is delivered again. If that needs no Known, it is another bug. */
    static void demandColdIsNotForgotten() {
        SymptomSearch.inEach(SITUATIONS, situation -> {
            // The flag says whether Knowns answer the member's Pushes.
            if (secondDelivery(situation, true).isPresent()
                    && secondDelivery(situation, false).isEmpty()) {
                // Plays the failing run again, because a report shows the latest run.
                Optional<Actions> again = secondDelivery(situation, true);
                demandNoSymptom(
                        "C2.cold-is-still-held",
                        again.isPresent(),
                        "no second Deliver of a rumour that is cold but still held",
                        again.orElse(null));
            }
        });
    }

    /** Returns a second delivery, if any. Copies come soon and alone, then much later together with a new rumour. */
    private static Optional<Actions> secondDelivery(Situation situation, boolean answered) {
        Member ann = situation.start();
        for (List<Rumour> news : List.of(List.<Rumour>of(), List.of(RAIN))) {
            if (answered) {
                pushUntilCold(ann, situation.peers());
                ann.learnsKnown(BOB, situation.rumours());
            } else {
                IntStream.range(0, TICKS_MAX).forEach(tick -> ann.tick(situation.peers()));
            }
            List<Rumour> old = List.of(situation.rumours());
            Actions again = ann.receive(
                    DAN, new Push(Stream.concat(news.stream(), old.stream()).toList()));
            if (again.delivered().stream().anyMatch(old::contains)) {
                return Optional.of(again);
            }
            ann.pause(Duration.ofHours(2));
        }
        return Optional.empty();
    }

    /** Mistake C: more peers cause more Pushes. A bound that is constant but too high is a different bug. */
    static void demandBoundedTelling() {
        SymptomSearch.inEach(SITUATIONS, situation -> {
            int amongMost = mostPushes(situation, LARGE_PEER_COUNT);
            if (amongMost > situation.settings().fanout() + Load.GROWTH_MAX) {
                int amongMany = mostPushes(situation, Load.MANY);
                demandNoSymptom(
                        "P1.at-most-fanout",
                        amongMost > amongMany,
                        "no more Pushes from one call than fanout ("
                                + situation.settings().fanout() + "), however many peers there are",
                        amongMany + " with " + Load.MANY + " peers, and " + amongMost + " in the same run with "
                                + LARGE_PEER_COUNT + " peers");
            }
        });
    }

    /** The most Pushes from one call, with {@code size} peers. A tick comes first, so that all calls know the peers. */
    private static int mostPushes(Situation situation, int size) {
        List<Address> peers =
                IntStream.rangeClosed(1, size).mapToObj(Nodes::address).toList();
        Member ann = Member.start(situation.settings());
        List<Actions> calls = new ArrayList<>(List.of(ann.tick(peers)));
        calls.addAll(situation.give(ann));
        IntStream.range(0, QUIET_TICKS).forEach(tick -> calls.add(ann.tick(peers)));
        List<Supplier<Actions>> later = List.of(
                () -> ann.hears(peers.get(0), CAKE),
                () -> ann.learnsKnown(peers.get(0), CAKE),
                () -> ann.tick(peers),
                () -> ann.isAsked(peers.get(0)));
        SymptomSearch.inEach(later, call -> calls.add(call.get()));
        return calls.stream()
                .mapToInt(call -> call.sends(Push.class).size())
                .max()
                .orElseThrow();
    }

    /** Mistake D: a Pull is answered with everything. Tests both hot and cold rumours. */
    static void demandPullIsRead() {
        SymptomSearch.inEach(
                SITUATIONS.stream().filter(situation -> situation.others() > 0).toList(), situation -> {
                    Member ann = situation.start();
                    demandOnlyMissingRumours(ann, situation);
                    pushUntilCold(ann, situation.peers());
                    demandOnlyMissingRumours(ann, situation);
                });
    }

    /**
     * Fails if the answer to a Pull ignores the ids that it names. A subject that sends only the named rumours has a
     * different bug, and passes: it is recognised by its empty answer to an empty Pull.
     */
    private static void demandOnlyMissingRumours(Member ann, Situation situation) {
        List<Rumour> all = List.of(situation.rumours());
        List<Rumour> more = Stream.concat(all.stream(), Stream.of(RAIN)).toList();
        int full = Math.min(all.size(), situation.settings().maxRumours());
        for (List<Rumour> named :
                List.of(all.subList(0, all.size() - 1), all, more, List.of(CAKE), List.of(CAKE, RAIN))) {
            Actions answer = ann.isAsked(CAT, named.toArray(Rumour[]::new));
            boolean everything = pushed(answer).size() >= full && named.stream().anyMatch(answer::tell);
            demandNoSymptom(
                    "Q2.not-what-the-pull-names",
                    everything
                            && (!named.containsAll(pushed(answer))
                                    || !pushed(ann.isAsked(DAN)).isEmpty()),
                    "an answer to cat without " + named + ", which its Pull names",
                    answer);
        }
    }
}
