package gossipkit.tests.sets;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.sets.harness.Demands.demandElements;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Scripts;
import gossipkit.tests.Subject;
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
@Checks("merge")
public class MergeChecks {

    private static final Dot FIRST = new Dot("a", 1);
    private static final Dot SECOND = new Dot("a", 2);

    /** More than there are small numbers that the JVM keeps as objects. */
    private static final int MANY = 200;

    @Example
    @Check(rules = "M1")
    void whatWasRemovedDoesNotComeBack() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        a.add("milk");
        SetState old = a.state();
        b.merge(old);
        demandElements("M1", b, "milk");
        b.remove("milk");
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
        b.merge(a.state());
        b.remove("milk");
        b.add("bread");
        SetState news = b.state();
        if (!news.seen(FIRST) || news.alive().containsKey(FIRST)) {
            throw new RuleBroken("E4", "a:1 dead in the state of b: seen, and not alive", news.toString());
        }
        a.merge(news);
        if (a.elements().contains("milk")) {
            throw new RuleBroken("M1", "no milk in a after b has removed it", "it is still there");
        }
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
        demandSeen("M1", a, FIRST);
        a.add("bread");
        demandSeen("E3", a, SECOND);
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
        demandSeen("M1", after, FIRST);
        after.add("bread");
        demandSeen("E3", after, SECOND);
    }

    private static void demandSeen(String rule, SetReplica replica, Dot dot) {
        SetState state = replica.state();
        if (!state.seen(dot)) {
            throw new RuleBroken(rule, dot + " seen in the state of " + replica, state.toString());
        }
    }

    @Example
    @Check(rules = "M3")
    void aMergeTellsWhetherItBroughtNews() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        a.add("milk");
        a.remove("milk");
        for (int i = 0; i < MANY; i++) {
            a.increment();
            a.decrement();
        }
        SetState news = a.state();
        demandEqual("M3", "answer to the first merge", true, b.merge(news));
        demandEqual("M3", "answer to the same once more", false, b.merge(news));
        demandEqual("M3", "answer to a state that says nothing", false, b.merge(SetState.empty()));
        a.decrement();
        demandEqual("M3", "answer to a new decrement", true, b.merge(a.state()));
        a.increment();
        demandEqual("M3", "answer to a new increment", true, b.merge(a.state()));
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
