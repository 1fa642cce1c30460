package gossipkit.tests.sets;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.Demands.demandEqual;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import gossipkit.tests.Check;
import gossipkit.tests.CheckStep;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.Subject;
import gossipkit.tests.sets.harness.Clauses;
import gossipkit.tests.sets.harness.History;
import gossipkit.tests.sets.harness.Meaning;
import gossipkit.tests.sets.harness.Step;
import gossipkit.tests.sets.harness.Step.Action;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 7: what is gone leaves nothing but a number. */
@Checks(value = "normal_form", builtIn = true)
public class NormalFormChecks {

    private static final int ROUNDS = 100;

    @Example
    @Check(rules = "N1")
    void twoHundredAddsLeaveOneNumber() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        for (int round = 1; round <= ROUNDS; round++) {
            a.add("bread");
            a.remove("bread");
            a.add("milk");
            SetState state = a.state();
            boolean folded = state.clock().size() == 1 && state.cloud().isEmpty();
            demand("N1", folded, "one number in the clock, and no cloud", state);
        }
    }

    @Example
    @Check(rules = {"N1", "D1"})
    void eachDeltaHasItsOwnClock() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        Dot second = new Dot("a", 2);
        Dot third = new Dot("a", 3);
        demandDelta("add(milk)", state(Map.of(new Dot("a", 1), "milk"), Map.of("a", 1L), Set.of()), a.add("milk"));
        demandDelta("add(bread)", state(Map.of(second, "bread"), Map.of(), Set.of(second)), a.add("bread"));
        demandDelta("add(milk)", state(Map.of(third, "milk"), Map.of("a", 1L), Set.of(third)), a.add("milk"));
        demandDelta("remove(bread)", state(Map.of(), Map.of(), Set.of(second)), a.remove("bread"));
        demandEqual("N1", "state of a", state(Map.of(third, "milk"), Map.of("a", 3L), Set.of()), a.state());
    }

    /** Whoever says the right thing in another form breaks no rule but that of the form. */
    private static void demandDelta(String call, SetState expected, SetState found) {
        CheckStep.lastAnswer()
                .judge(() -> demandEqual(
                        saysTheSame(expected, found) ? "N1" : Clauses.ofDelta(Meaning.of(expected), Meaning.of(found)),
                        "result of " + call,
                        expected,
                        found));
    }

    @Example
    @Check(rules = "N1")
    void aClosedGapLeavesTheCloud() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        SetState first = a.add("milk");
        Dot gapBefore = new Dot("a", 2);
        SetState second = a.add("bread");
        b.merge(second);
        SetState withGap = state(Map.of(gapBefore, "bread"), Map.of(), Set.of(gapBefore));
        String ifNotTheForm = saysTheSame(withGap, second) ? "M2" : "D1";
        SetState found = b.state();
        demandEqual(
                saysTheSame(withGap, found) ? "N1" : ifNotTheForm,
                "state of b, which was told of a:2 only",
                withGap,
                found);
        b.merge(first);
        demandEqual("N1", "state of b, which was told the same as a", a.state(), b.state());
    }

    private static boolean saysTheSame(SetState expected, SetState found) {
        return found != null && Meaning.of(expected).equals(Meaning.of(found));
    }

    private static SetState state(Map<Dot, String> alive, Map<String, Long> clock, Set<Dot> cloud) {
        return new SetState(alive, clock, cloud, Map.of(), Map.of());
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"N1", "D1"})
    void anyHistoryInNormalForm(@ForAll("histories") List<Step> steps) {
        History.demand(7, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.withDeltas(Action.ADD, Action.REMOVE, Action.INCREMENT, Action.DECREMENT);
    }
}
