package gossipkit.tests.seal;

import static gossipkit.tests.seal.harness.Scene.ALICE;
import static gossipkit.tests.seal.harness.Scene.BOB;
import static gossipkit.tests.seal.harness.Scene.CAROL;
import static gossipkit.tests.seal.harness.Scene.MALLORY;

import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Referee;
import gossipkit.tests.seal.harness.Concern;
import gossipkit.tests.seal.harness.Delivery;
import gossipkit.tests.seal.harness.Histories;
import gossipkit.tests.seal.harness.Move;
import gossipkit.tests.seal.harness.ObservedGate;
import gossipkit.tests.seal.harness.Scene;
import gossipkit.tests.seal.harness.Traffic;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 5: messages overtake each other, and old ones need not be remembered for ever. */
@Checks(value = "window", builtIn = true)
public class WindowChecks {

    private static final int WINDOW = 64;

    @Example
    @Check(rules = "A3")
    void messagesOvertakeEachOther() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        List<Long> numbers = List.of(105L, 102L, 104L, 101L, 103L);
        for (Verdict expected : List.of(Verdict.ACCEPTED, Verdict.REPLAYED)) {
            for (long number : numbers) {
                alice.demand(expected, BOB, scene.message(BOB, number, "node" + number + " is up"));
            }
        }
    }

    /** What bob says comes by way of mallory. She waits until alice has no room for the farewell any more. */
    @Example
    @Check(rules = "A3")
    void theForgottenFarewell() {
        if (Symptoms.refusesRepetitions()) {
            SealConfig config = SealConfig.defaults();
            List<Integer> many = IntStream.rangeClosed(1, 80).boxed().toList();
            Symptoms.demandReplayRefused("A3.below-the-window", config.withWindow(3), many.subList(1, 8));
            Symptoms.demandReplayRefused("A3.below-the-window", config, List.of(2, 1_000));
            Symptoms.demandReplayRefused("A3.accepted-before", config, List.of(3, 2, 10));
            Symptoms.demandReplayRefused("A3.accepted-before", config.withWindow(100), many);
        }
        Scene scene = Scene.begin(SealConfig.defaults().withWindow(3));
        ObservedGate alice = scene.gate(ALICE);
        Sealed farewell = scene.message(BOB, "node3 leaves");
        alice.demand(Verdict.ACCEPTED, MALLORY, farewell);
        alice.demand(Verdict.ACCEPTED, MALLORY, scene.message(BOB, "node3 is back"));
        alice.demand(Verdict.ACCEPTED, MALLORY, scene.message(BOB, "node4 is up"));
        alice.demand(Verdict.ACCEPTED, MALLORY, scene.message(BOB, "node5 is up"));
        alice.demand(Verdict.REPLAYED, MALLORY, farewell);
    }

    @Example
    @Check(rules = "A3")
    void theWindowHasTwoSides() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        alice.demand(Verdict.ACCEPTED, BOB, scene.message(BOB, 1_000, "node3 is up"));
        alice.demand(Verdict.REPLAYED, BOB, scene.message(BOB, 936, "node4 is up"));
        alice.demand(Verdict.ACCEPTED, BOB, scene.message(BOB, 937, "node5 is up"));
    }

    @Example
    @Check(rules = "A3")
    void theLargestNumbersAreNumbersToo() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        for (long below : List.of(2, 0, 1)) {
            Sealed message = scene.message(BOB, Long.MAX_VALUE - below, "node3 is up");
            alice.demand(Verdict.ACCEPTED, BOB, message);
            alice.demand(Verdict.REPLAYED, BOB, message);
        }
    }

    @Property(tries = 8)
    @Check(rules = "A3")
    void anyOrder(@ForAll("orders") List<Delivery> messages) {
        Traffic.demand(Referee.ofRules("A3"), SealConfig.defaults().withWindow(4), 0, messages);
    }

    @Provide
    Arbitrary<List<Delivery>> orders() {
        return some(Arbitraries.integers().between(-5, 6));
    }

    /** A leap of 64 or 128 is one that shifts a long by nothing, if one is not careful. */
    @Property(tries = 8)
    @Check(rules = "A3")
    void anyLeaps(@ForAll("leaps") List<Delivery> messages) {
        Traffic.demand(Referee.ofRules("A3"), SealConfig.defaults(), 0, messages);
    }

    @Provide
    Arbitrary<List<Delivery>> leaps() {
        return some(Arbitraries.of(0, 1, -1, -2, WINDOW - 1, WINDOW, WINDOW + 1, 2 * WINDOW, 1 - WINDOW, -WINDOW));
    }

    private static Arbitrary<List<Delivery>> some(Arbitrary<Integer> ahead) {
        return Delivery.some(Arbitraries.just(false), List.of(BOB), List.of(BOB, CAROL), ahead, Arbitraries.just(0));
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = "A3")
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Concern.REPETITIONS, history);
    }
}
