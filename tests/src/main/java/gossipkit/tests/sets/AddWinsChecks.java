package gossipkit.tests.sets;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.sets.harness.Demands.demandElements;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.Subject;
import gossipkit.tests.sets.harness.History;
import gossipkit.tests.sets.harness.Step;
import gossipkit.tests.sets.harness.Step.Action;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 4: a remove takes away only what it has seen. */
@Checks(value = "add_wins", builtIn = true)
public class AddWinsChecks {

    @Example
    @Check(rules = {"E2", "M1"})
    void anAddSurvivesARemoveThatHasNotSeenIt() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        a.add("milk");
        a.add("bread");
        b.merge(a.state());
        a.remove("milk");
        a.remove("bread");
        b.add("milk");
        swapStates(a, b);
        // If b still has its milk, its add was right, and only its merge can be wrong.
        demandElements(b.elements().contains("milk") ? "M1" : "E2", b, "milk");
        demandElements("M1", a, "milk");
    }

    /** Nobody sees the old dot in the set, but it would stay for ever. */
    @Example
    @Check(rules = "E2")
    void aNewAddTakesThePlaceOfTheOldOne() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        a.add("milk");
        a.add("milk");
        SetState state = a.state();
        Dot first = new Dot("a", 1);
        boolean dead = state.seen(first) && !state.alive().containsKey(first);
        demand("E2.old-dots-die", dead, "a:1 dead in the state of a: seen, and not alive", state);
    }

    private static void swapStates(SetReplica a, SetReplica b) {
        SetState ofA = a.state();
        a.merge(b.state());
        b.merge(ofA);
    }

    @Example
    @Check(rules = {"E2", "M1"})
    void whatOneRemovedAnotherMayAdd() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        SetReplica c = Subject.make(SetReplica.class, "c");
        a.add("milk");
        a.remove("milk");
        b.add("bread");
        b.add("milk");
        SetState news = b.state();
        c.merge(news);
        demandElements("E2", c, "bread", "milk");
        a.merge(news);
        // The bread shows that a takes the news of b, and refuses only what it has once removed.
        demandElements("M1", a, Set.of("bread")::equals, "bread", "milk");
        Symptoms.demandNewAddsArrive();
    }

    /** Whichever of the two adds a merge might forget, the removal of the other one shows it. */
    @Example
    @Check(rules = "M1")
    void twoAddsNeedTwoRemoves() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        a.add("milk");
        b.add("milk");
        SetState ofA = a.state();
        SetState ofB = b.state();
        for (SetState seen : List.of(ofA, ofB)) {
            SetReplica c = Subject.make(SetReplica.class, "c");
            SetReplica d = Subject.make(SetReplica.class, "d");
            c.merge(ofA);
            c.merge(ofB);
            d.merge(seen);
            d.remove("milk");
            c.merge(d.state());
            demandElements("M1", c, "milk");
        }
    }

    @Example
    @Check(rules = {"E4", "M1"})
    void aRemoveThatHasSeenAllAddsWins() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        a.add("milk");
        b.add("milk");
        swapStates(a, b);
        a.remove("milk");
        a.add("bread");
        demandElements("E4", a, "bread");
        b.merge(a.state());
        demandElements("M1", b, "bread");
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"E2", "E4"})
    void anyHistoryOfEdits(@ForAll("histories") List<Step> steps) {
        History.demand(4, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.withStates(Action.ADD, Action.REMOVE);
    }
}
