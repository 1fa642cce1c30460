package gossipkit.tests.sets;

import static gossipkit.tests.Demands.demandNoSymptom;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import gossipkit.tests.Subject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tests replica a for the classic mistakes of the lab "sets". This class builds the states that the replica merges, so
 * a bug in sending is not taken for a classic mistake. Other wrong results are left to other checks.
 */
final class Symptoms {

    private static final String MILK = "milk";
    private static final String BREAD = "bread";

    private Symptoms() {}

    /** Mistake A: merge is a union, so removals are lost. A removed dot (id of an add) is seen, but not alive. */
    static void demandRemovalsArrive() {
        for (String adder : List.of("a", "b")) {
            Dot milk = new Dot(adder, 1);
            Dot bread = new Dot("c", 1);
            SetState inCloud = state(Map.of(bread, BREAD), Map.of(), Set.of(milk, bread));
            SetState inClock = state(Map.of(bread, BREAD), Map.of(adder, 1L, "c", 1L), Set.of());
            for (SetState removal : List.of(inCloud, inClock, removed(milk))) {
                for (List<String> ownAdds : List.of(List.<String>of(), List.of("salt", "tea"))) {
                    SetReplica a = withMilkOf(adder);
                    ownAdds.forEach(a::add);
                    demandMilkRemoved(a, milk, removal);
                }
            }
        }
    }

    private static void demandMilkRemoved(SetReplica a, Dot milk, SetState removal) {
        if (MILK.equals(a.state().alive().get(milk))) {
            a.merge(removal);
            // The bread of this older state tells a union from a merge that does nothing.
            a.merge(state(Map.of(milk, MILK, new Dot("d", 1), BREAD), Map.of(), Set.of(milk, new Dot("d", 1))));
            Set<String> found = a.elements();
            demandNoSymptom(
                    "M1.dead-dot-dies",
                    found.containsAll(List.of(MILK, BREAD)),
                    "no milk in a, which has merged a state in which " + milk + " is dead",
                    "it is there");
        }
    }

    /** Mistake B: a removed element cannot come back. After a local or merged removal, milk is added again. */
    static void demandNewAddsArrive() {
        Consumer<SetReplica> remove = a -> a.remove(MILK);
        List<Consumer<SetReplica>> removals =
                List.of(remove, remove.andThen(remove), a -> a.merge(removed(new Dot("b", 1))));
        for (Dot newDot : List.of(new Dot("b", 2), new Dot("c", 1))) {
            for (Consumer<SetReplica> removal : removals) {
                demandNoSymptom(
                        "M1.new-dot-lives",
                        acceptsAddAfter(removal, newDot, BREAD) && !acceptsAddAfter(removal, newDot, MILK),
                        "milk in a, since no remove has seen " + newDot,
                        "no milk");
            }
        }
    }

    /** Whether an add arrives after milk was removed. Bread is the control: refusing it too is a different bug. */
    private static boolean acceptsAddAfter(Consumer<SetReplica> removal, Dot dot, String element) {
        SetReplica a = withMilkOf("b");
        removal.accept(a);
        a.merge(added(dot, element));
        return a.elements().contains(element);
    }

    /** Mistake C: add b:2 is taken as seen because later deltas (partial states) came first: adds or a removal. */
    static void demandLateAddsArrive() {
        List<List<SetState>> overtakers = List.of(
                List.of(added(new Dot("b", 3), BREAD)),
                List.of(added(new Dot("b", 200), BREAD)),
                List.of(removed(new Dot("b", 3))),
                IntStream.range(3, 23)
                        .mapToObj(number -> added(new Dot("b", number), "item" + number))
                        .toList());
        if (acceptsLateAdd(List.of())) {
            for (List<SetState> deltas : overtakers) {
                demandNoSymptom(
                        "M2", !acceptsLateAdd(deltas), "tea in a, which had not been told of b:2 before", "no tea");
            }
        }
    }

    /** The calls while the gap is open give the subject a chance to compact its state. */
    private static boolean acceptsLateAdd(List<SetState> overtakers) {
        SetReplica a = withMilkOf("b");
        overtakers.forEach(a::merge);
        a.add("salt");
        a.remove("salt");
        a.state();
        a.merge(added(new Dot("b", 2), "tea"));
        return a.elements().contains("tea");
    }

    /** Mistake D: numbers are reused. One of two adds is removed, here or elsewhere, or the replica restarts. */
    static void demandNewNumbers() {
        for (int number : List.of(1, 2)) {
            SetReplica a = withMilkOf("a");
            a.add("tea");
            a.remove(number == 1 ? MILK : "tea");
            demandNumberAbove(2, a);
            a.merge(removed(new Dot("a", 3)));
            demandNumberAbove(3, a);
        }
        SetReplica restarted = newReplica();
        restarted.merge(state(Map.of(new Dot("a", 1), MILK), Map.of("a", 12L), Set.of()));
        if (restarted.state().seen(new Dot("a", 12))) {
            demandNumberAbove(12, restarted);
        }
    }

    /** Adds a new element, and fails if its dot reuses a number up to {@code highest}. */
    static void demandNumberAbove(long highest, SetReplica a) {
        String element = "item" + (highest + 1);
        for (SetState state :
                Stream.of(a.add(element), a.state()).filter(Objects::nonNull).toList()) {
            state.alive()
                    .forEach((dot, itsElement) -> demandNoSymptom(
                            "E3",
                            itsElement.equals(element) && dot.replica().equals("a") && dot.number() <= highest,
                            "the dot a:" + (highest + 1) + " for " + element,
                            dot + " once more"));
        }
    }

    private static SetReplica newReplica() {
        Subject.rehearsed();
        return Subject.make(SetReplica.class, "a");
    }

    private static SetReplica withMilkOf(String adder) {
        SetReplica a = newReplica();
        if (adder.equals("a")) {
            a.add(MILK);
        } else {
            a.merge(added(new Dot(adder, 1), MILK));
        }
        return a;
    }

    private static SetState added(Dot dot, String element) {
        return state(Map.of(dot, element), Map.of(), Set.of(dot));
    }

    private static SetState removed(Dot dot) {
        return state(Map.of(), Map.of(), Set.of(dot));
    }

    /** The clock has, for each replica, the number up to which all dots are seen. The cloud lists other seen dots. */
    private static SetState state(Map<Dot, String> alive, Map<String, Long> clock, Set<Dot> cloud) {
        return new SetState(alive, clock, cloud, Map.of(), Map.of());
    }
}
