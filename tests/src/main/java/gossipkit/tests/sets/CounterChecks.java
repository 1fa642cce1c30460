package gossipkit.tests.sets;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.sets.harness.Demands.demandCounter;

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
import java.util.Map;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 1: replicas count together. */
@Checks(value = "counter", builtIn = true)
public class CounterChecks {

    @Example
    @Check(rules = {"C1", "C2", "C3"})
    void twoReplicasAgreeOnTheTotal() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        a.increment();
        a.increment();
        b.decrement();
        b.merge(a.state());
        b.merge(a.state());
        demandCounter("C3", "counter of b", 1, b);
        a.merge(b.state());
        demandCounter("C3", "counter of a", 1, a);
    }

    @Example
    @Check(rules = "C2")
    void aTotalMayBeNegative() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        demandCounter("C2", "counter at first", 0, a);
        a.decrement();
        demandCounter("C2", "counter after a decrement", -1, a);
        a.increment();
        demandCounter("C2", "counter after an increment", 0, a);
    }

    @Example
    @Check(rules = "C1")
    void bothCountsOnlyGrow() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        a.increment();
        a.decrement();
        a.increment();
        SetState state = a.state();
        demandEqual("C1", "increments in the state of a", Map.of("a", 2L), state.increments());
        demandEqual("C1", "decrements in the state of a", Map.of("a", 1L), state.decrements());
    }

    @Example
    @Check(rules = "C3")
    void anOldStateTakesNothingBack() {
        SetReplica a = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        a.increment();
        SetState old = a.state();
        a.increment();
        b.merge(a.state());
        b.merge(old);
        a.merge(old);
        demandCounter("C3", "counter of b", 2, b);
        demandCounter("C3", "counter of a", 2, a);
    }

    @Example
    @Check(rules = "C3")
    void aReplicaThatForgotItsCountGoesOnFromThere() {
        SetReplica before = Subject.make(SetReplica.class, "a");
        SetReplica b = Subject.make(SetReplica.class, "b");
        before.increment();
        before.decrement();
        before.increment();
        b.merge(before.state());
        SetReplica after = Subject.make(SetReplica.class, "a");
        after.merge(b.state());
        after.increment();
        after.decrement();
        after.increment();
        b.merge(after.state());
        demandCounter("C3", "counter of b", 2, b);
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"C1", "C2", "C3"})
    void anyHistoryOfCounts(@ForAll("histories") List<Step> steps) {
        History.demand(1, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.withStates(Action.INCREMENT, Action.DECREMENT);
    }
}
