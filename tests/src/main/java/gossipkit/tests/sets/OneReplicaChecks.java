package gossipkit.tests.sets;

import static gossipkit.tests.CarelessCaller.tryToEmpty;
import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.Demands.demandRefused;
import static gossipkit.tests.sets.harness.Demands.demandElements;

import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.Subject;
import gossipkit.tests.Trial;
import gossipkit.tests.sets.harness.History;
import gossipkit.tests.sets.harness.Step;
import gossipkit.tests.sets.harness.Step.Action;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 2: to its own user, a replica is a set like any other. */
@Checks(value = "one_replica", builtIn = true)
public class OneReplicaChecks {

    @Example
    @Check(rules = {"E1", "E2", "E4"})
    void whatWasRemovedCanBeAddedAgain() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        a.add("milk");
        demandElements("E1", a, "milk");
        a.remove("milk");
        demandElements("E4", a);
        a.add("milk");
        demandElements("E2", a, "milk");
    }

    @Example
    @Check(rules = "E4")
    void oneRemoveIsEnough() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        a.add("milk");
        a.add("bread");
        a.add("milk");
        a.remove("milk");
        demandElements("E4", a, "bread");
        a.remove("salt");
        demandElements("E4", a, "bread");
    }

    @Example
    @Check(rules = "E1")
    void anEmptyTextIsAnElement() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        a.add("");
        demandEqual("E1", "number of elements after add(\"\")", 1, a.elements().size());
        a.remove("");
        demandEqual(
                "E1", "number of elements after remove(\"\")", 0, a.elements().size());
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefusedAndChangesNothing() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        demandRefused("remove(null) on an empty set", () -> a.remove(null));
        a.add("milk");
        SetState before = a.state();
        demandRefused("new ReplicatedSet(null)", () -> Subject.make(SetReplica.class, (Object) null));
        demandRefused("add(null)", () -> a.add(null));
        demandRefused("remove(null)", () -> a.remove(null));
        demandRefused("merge(null)", () -> a.merge(null));
        demandEqual("R1", "state after the calls with null, as before", before, a.state());
        Set<String> elements = new TreeSet<>(a.elements());
        demandEqual("R1", "elements after the calls with null, as before", Set.of("milk"), elements);
    }

    @Example
    @Check(rules = "R2")
    void whatWasHandedOutStaysAsItIs() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        a.add("milk");
        Set<String> handedOut = a.elements();
        a.add("bread");
        demandEqual("R2", "elements that were handed out before bread was added", Set.of("milk"), handedOut);
        tryToEmpty(a.elements());
        demandElements("R2", a, "bread", "milk");
    }

    @Example
    @Check(rules = "R2")
    void theSameCallsGiveEqualResults() {
        demandEqual("R2", "results of the same calls on another object", resultsOfSomeCalls(), resultsOfSomeCalls());
    }

    private static List<SetState> resultsOfSomeCalls() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        List<SetState> results =
                List.of(a.add("milk"), a.add("bread"), a.add("milk"), a.remove("bread"), a.increment(), a.state());
        demandElements("R2", a, "milk");
        return results;
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"E1", "E2", "E4"})
    void anyEditsOfOneReplica(@ForAll("edits") List<Step> steps) {
        SetReplica a = Subject.make(SetReplica.class, "a");
        Set<String> expected = new TreeSet<>();
        for (int done = 1; done <= steps.size(); done++) {
            Step step = steps.get(done - 1);
            boolean adds = step.action() == Action.ADD;
            if (adds) {
                a.add(step.element());
                expected.add(step.element());
            } else {
                a.remove(step.element());
                expected.remove(step.element());
            }
            // Of a long run, only some steps are compared: each costs as much as the set is large.
            if (steps.size() < Trial.LARGE || (steps.size() - done) % 20 == 0) {
                demandElements(adds ? "E2" : "E4", a, expected.toArray(String[]::new));
            }
        }
    }

    @Provide
    Arbitrary<List<Step>> edits() {
        return Step.growingEdits();
    }

    @Property(tries = Trial.CARELESS_TRIES)
    @Check(rules = {"R1", "R2"})
    void anyCarelessCaller(@ForAll("mixed") List<Step> steps) {
        History.trial(2, steps).demandRobustness();
    }

    @Provide
    Arbitrary<List<Step>> mixed() {
        return Step.mixed();
    }
}
