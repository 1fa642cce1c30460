package gossipkit.tests.sets;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.sets.harness.Demands.demandCounter;
import static gossipkit.tests.sets.harness.Demands.demandElements;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.Subject;
import gossipkit.tests.sets.harness.History;
import gossipkit.tests.sets.harness.Meaning;
import gossipkit.tests.sets.harness.Step;
import gossipkit.tests.sets.harness.Step.Action;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 5: each call returns what it changed, and others need no more. */
@Checks(value = "deltas", builtIn = true)
public class DeltasChecks {

    @Example
    @Check(rules = "D1")
    void anotherReplicaFollowsByDeltas() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        Meaning told = follow(b, Meaning.NOTHING, a.add("milk"), "milk");
        told = follow(b, told, a.add("bread"), "bread", "milk");
        follow(b, told, a.remove("milk"), "bread");
    }

    /** If the deltas say the right thing, wrong elements are a mistake of the merge, which is another task. */
    private static Meaning follow(SetReplica follower, Meaning before, SetState delta, String... elements) {
        Meaning told = before.and(pass(delta, follower));
        if (!told.elements().equals(Set.of(elements))) {
            demandElements("D1", follower, elements);
        }
        return told;
    }

    /** Merges a delta, and returns what it says. */
    private static Meaning pass(SetState delta, SetReplica receiver) {
        receiver.merge(delta);
        return Meaning.of(Objects.requireNonNullElse(delta, SetState.empty()));
    }

    @Example
    @Check(rules = "D1")
    void countsTravelToo() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        Meaning told = pass(a.increment(), b).and(pass(a.increment(), b));
        demandCounter(told.increments().equals(Map.of("a", 2L)) ? "C3" : "D1", "counter of b", 2, b);
        told = told.and(pass(a.decrement(), b)).and(pass(a.decrement(), b));
        demandCounter(told.decrements().equals(Map.of("a", 2L)) ? "C3" : "D1", "counter of b", 0, b);
    }

    @Example
    @Check(rules = "D1")
    void aDeltaTellsNothingOld() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        a.increment();
        a.add("milk");
        SetState delta = a.add("bread");
        demandEqual(
                delta.alive().containsValue("bread") ? "D1.nothing-else" : "D1.all-that-changed",
                "elements alive in what add(bread) returned",
                "[bread]",
                "" + delta.alive().values());
        boolean tellsOfMilk = delta.seen(new Dot("a", 1));
        demand("D1.nothing-else", !tellsOfMilk, "nothing of a:1 from add(bread), which did not change it", delta);
        demandEqual(
                "D1.nothing-else",
                "counts that add(bread) changed",
                SetState.empty().increments(),
                delta.increments());
    }

    @Example
    @Check(rules = "D1")
    void whoChangesNothingTellsNothing() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        a.add("milk");
        boolean silent = a.remove("milk").equals(SetState.empty());
        demand("D1.all-that-changed", !silent, "a:1 dead in what remove(milk) returned", "nothing");
        demandEqual("D1.nothing-else", "result of removing it once more", SetState.empty(), a.remove("milk"));
    }

    @Example
    @Check(rules = "D1")
    void anAddTellsWhichDotsItReplaced() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        Meaning told = pass(a.add("milk"), b)
                .and(pass(b.add("milk"), a))
                .and(pass(b.remove("milk"), a))
                .and(pass(b.add("bread"), a));
        demandElements(told.elements().equals(Set.of("bread")) ? "M1" : "D1", a, "bread");
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = "D1")
    void anyHistoryTellsWhatChanged(@ForAll("histories") List<Step> steps) {
        History.demand(5, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.withDeltas(Action.ADD, Action.REMOVE, Action.INCREMENT, Action.DECREMENT);
    }
}
