package gossipkit.tests.sets;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.Demands.demandNoSymptom;
import static gossipkit.tests.sets.harness.Demands.demandElements;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import gossipkit.tests.Check;
import gossipkit.tests.CheckStep;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Scripts;
import gossipkit.tests.Subject;
import gossipkit.tests.sets.harness.Clauses;
import gossipkit.tests.sets.harness.History;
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

/** Task 3: replicas that have heard the same hold the same, and what was removed does not come back. */
@Checks(value = "merge", builtIn = true)
public class MergeChecks {

    private static final Dot FIRST = new Dot("a", 1);
    private static final Dot SECOND = new Dot("a", 2);

    /** The state of b after it has removed a:1, and added bread. */
    private static final SetState MILK_REMOVED =
            new SetState(Map.of(new Dot("b", 1), "bread"), Map.of("a", 1L, "b", 1L), Set.of(), Map.of(), Map.of());

    /** More than there are small numbers that the JVM keeps as objects. */
    private static final int MANY = 200;

    @Example
    @Check(rules = {"E4", "M1"})
    void whatWasRemovedDoesNotComeBack() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        a.add("milk");
        SetState old = a.state();
        b.merge(old);
        demandElements("M1", b, "milk");
        b.remove("milk");
        demandElements("E4", b);
        b.merge(old);
        demandElements("M1", b);
        a.merge(b.state());
        demandElements("M1", a);
        a.merge(old);
        demandElements("M1", a);
    }

    /** Another class may write in the clock what yours writes in the cloud. */
    @Example
    @Check(rules = "M1")
    void aClockSaysWhatIsDeadToo() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        Dot milk = new Dot("b", 1);
        Dot bread = new Dot("b", 2);
        SetState news = new SetState(Map.of(bread, "bread"), Map.of("b", 2L), Set.of(), Map.of(), Map.of());
        a.merge(news);
        demandElements("M1", a, "bread");
        a.merge(new SetState(Map.of(milk, "milk"), Map.of("b", 1L), Set.of(), Map.of(), Map.of()));
        demandElements("M1", a, "bread");
    }

    /** The last add of b makes its state newer in every sense, so that only a merge without removals fails here. */
    @Example
    @Check(rules = {"E4", "M1"})
    void aRemovalTravels() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        a.add("milk");
        SetState first = a.state();
        b.merge(first);
        b.remove("milk");
        b.add("bread");
        SetState news = b.state();
        boolean tellsOfRemoval = news.seen(FIRST) && !news.alive().containsKey(FIRST);
        if (!tellsOfRemoval && !first.alive().containsKey(FIRST)) {
            throw removalUntold(news);
        }
        // A wrong state of b must not hide what the merge of a does with a right one.
        a.merge(tellsOfRemoval ? news : MILK_REMOVED);
        Set<String> found = a.elements();
        demandNoSymptom(
                "M1.dead-dot-dies",
                found.contains("milk") && found.contains("bread"),
                "only bread in a, after b has removed the milk and added bread",
                "milk and bread");
        if (!tellsOfRemoval) {
            throw removalUntold(news);
        }
        demand("M1.dead-dot-dies", !found.contains("milk"), "no milk in a after b has removed it", "it is still there");
        Symptoms.demandRemovalsArrive();
    }

    private static RuleBroken removalUntold(SetState ofB) {
        return new RuleBroken(
                ofB.alive().containsKey(FIRST) ? "E4.element-is-gone" : "E4.dot-stays-seen",
                "a:1 dead in the state of b: seen, and not alive",
                ofB.toString());
    }

    @Example
    @Check(rules = "E4")
    void anybodyMayRemoveWhatAnotherAdded() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        a.add("milk");
        a.add("bread");
        b.merge(a.state());
        b.remove("milk");
        demandElements("E4", b, "bread");
    }

    @Example
    @Check(rules = {"E3", "M1"})
    void theNumberOfARemovedAddIsNotUsedAgain() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        a.add("milk");
        a.remove("milk");
        demandNewNumber(a);
        Symptoms.demandNewNumbers();
    }

    @Example
    @Check(rules = {"E3", "M1"})
    void afterARestartNoNumberIsUsedAgain() {
        SetReplica before = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        before.add("milk");
        b.merge(before.state());
        SetReplica after = Subject.make(SetReplica.class, "a");
        after.merge(b.state());
        demandSeen("M1.seen-dots-are-kept", after + " after the merge", after.state(), FIRST);
        demandNewNumber(after);
    }

    /** The replica has seen a:1, and adds an element. */
    private static void demandNewNumber(SetReplica a) {
        SetState before = a.state();
        Symptoms.demandNumberAbove(1, a);
        demandSeen("M1.seen-dots-are-kept", a + " before its last add", before, FIRST);
        demandSeen("E3", a.toString(), a.state(), SECOND);
    }

    static void demandSeen(String rule, String replica, SetState state, Dot dot) {
        demand(rule, state.seen(dot), dot + " seen in the state of " + replica, state);
    }

    @Example
    @Check(rules = "M3")
    void aMergeTellsWhetherItBroughtNews() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        a.add("milk");
        a.remove("milk");
        demandAnswer(true, "a dot that is dead when it arrives", b.merge(a.state()));
        demandAnswer(false, "the same state once more", b.merge(a.state()));
        demandAnswer(false, "an empty state", b.merge(SetState.empty()));
        a.decrement();
        demandAnswer(true, "a new decrement", b.merge(a.state()));
        a.increment();
        demandAnswer(true, "a new increment", b.merge(a.state()));
        for (int i = 0; i < MANY; i++) {
            a.increment();
            a.decrement();
        }
        SetState news = a.state();
        demandAnswer(true, "higher counts", b.merge(news));
        demandAnswer(false, "the same counts once more, both above " + MANY, b.merge(news));
        a.decrement();
        demandAnswer(true, "a new decrement", b.merge(a.state()));
        a.increment();
        demandAnswer(true, "a new increment", b.merge(a.state()));
    }

    private static void demandAnswer(boolean changed, String merged, boolean answer) {
        CheckStep.lastAnswer()
                .judge(() -> demandEqual(
                        Clauses.ofAnswer(changed), "the result of the merge of " + merged, changed, answer));
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"E3", "E4", "M1", "M3"})
    void anyHistoryOfStates(@ForAll("histories") List<Step> steps) {
        History.demand(3, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.withStates(Action.ADD, Action.REMOVE);
    }
}
