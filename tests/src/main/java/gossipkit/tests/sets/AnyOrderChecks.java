package gossipkit.tests.sets;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.Demands.demandNoSymptom;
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
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 6: deltas come late, twice, in any order, or never. */
@Checks(value = "any_order", builtIn = true)
public class AnyOrderChecks {

    private static final Dot FIRST = new Dot("a", 1);
    private static final Dot SECOND = new Dot("a", 2);

    /** What that add should have returned: what it did return, unless that is wrong, which is a mistake of task 5. */
    private static SetState added(Dot dot, String element, SetState returned) {
        return Meaning.rightOne(returned, Map.of(dot, Optional.of(element)));
    }

    /** The same for a remove. */
    private static SetState removed(Dot dot, SetState returned) {
        return Meaning.rightOne(returned, Map.of(dot, Optional.empty()));
    }

    @Example
    @Check(rules = {"M1", "M2"})
    void theSecondDeltaComesFirst() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        SetState milk = added(FIRST, "milk", a.add("milk"));
        SetState bread = added(SECOND, "bread", a.add("bread"));
        b.merge(bread);
        demandElements("M1", b, "bread");
        b.merge(milk);
        demandElements("M2", b, "bread", "milk");
    }

    @Example
    @Check(rules = {"M1", "M2"})
    void aGapStaysOpen() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        SetState milk = added(FIRST, "milk", a.add("milk"));
        b.merge(added(SECOND, "bread", a.add("bread")));
        SetState state = b.state();
        demandNoSymptom("M2", state.seen(FIRST), "a:1 unseen in b, which was told only of a:2", state);
        demandElements("M1", b, "bread");
        // A class may close the gap without showing it in its state. Then only a replica without a gap takes the milk.
        SetReplica c = Subject.make(SetReplica.class, "c");
        c.merge(milk);
        if (c.elements().contains("milk")) {
            b.merge(milk);
            demandElements("M2", b, Set.of("bread")::equals, "bread", "milk");
        }
        Symptoms.demandLateAddsArrive();
    }

    @Example
    @Check(rules = "M1")
    void aRemovalComesBeforeItsAdd() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        SetState milk = added(FIRST, "milk", a.add("milk"));
        b.merge(removed(FIRST, a.remove("milk")));
        b.merge(milk);
        b.merge(added(SECOND, "bread", a.add("bread")));
        demandElements("M1", b, "bread");
    }

    /** The first removal is lost, so b holds two adds of milk until a whole state arrives. */
    @Example
    @Check(rules = {"M1", "M2"})
    void aNewerAddDoesNotReplaceAnOlderOne() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        b.merge(added(FIRST, "milk", a.add("milk")));
        a.remove("milk");
        b.merge(added(SECOND, "milk", a.add("milk")));
        b.merge(removed(SECOND, a.remove("milk")));
        demandElements("M2", b, "milk");
        b.merge(a.state());
        demandElements("M1", b);
    }

    @Example
    @Check(rules = {"E3", "M1"})
    void theNextNumberFollowsTheHighestInTheCloud() {
        SetReplica before = Subject.make(SetReplica.class, "a");
        SetReplica after = Subject.make(SetReplica.class, "a");
        before.add("milk");
        after.merge(added(SECOND, "bread", before.add("bread")));
        MergeChecks.demandSeen("M1.seen-dots-are-kept", after + " after the merge", after.state(), SECOND);
        Symptoms.demandNumberAbove(2, after);
        SetState state = after.state();
        boolean follows = state.alive().containsKey(new Dot("a", 3));
        demand("E3", follows, "a:3 alive in a, which has seen a:2", state);
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"E3", "M1", "M2", "M3"})
    void anyHistoryOfDeltas(@ForAll("histories") List<Step> steps) {
        History.demand(6, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.withDeltas(Action.ADD, Action.REMOVE);
    }
}
