package gossipkit.tests.versions;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.Demands.demandRefused;
import static gossipkit.tests.versions.harness.Demands.demandContext;
import static gossipkit.tests.versions.harness.Demands.demandValues;
import static gossipkit.tests.versions.harness.Values.NOTHING;
import static gossipkit.tests.versions.harness.Values.ONE;
import static gossipkit.tests.versions.harness.Values.THREE;
import static gossipkit.tests.versions.harness.Values.TWO;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.Subject;
import gossipkit.tests.versions.harness.Clauses.After;
import gossipkit.tests.versions.harness.History;
import gossipkit.tests.versions.harness.Step;
import gossipkit.tests.versions.harness.Step.Action;
import gossipkit.versions.Context;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 4: replicas that have heard of the same events hold the same values. */
@Checks(value = "merge", builtIn = true)
public class MergeChecks {

    @Example
    @Check(rules = {"M1", "V1"})
    void replicasAgreeOnAConflictAndOnItsEnd() {
        Register a = Subject.make(Register.class, "a");
        Register b = Subject.make(Register.class, "b");
        a.write(NOTHING, ONE);
        b.write(NOTHING, TWO);
        RegisterState old = b.state();
        b.merge(a.state());
        a.merge(old);
        demandValues(After.MERGE, a, ONE, TWO);
        demandValues(After.MERGE, b, ONE, TWO);
        a.write(a.read().context(), THREE);
        b.merge(a.state());
        demandValues(After.MERGE, b, THREE);
        a.merge(old);
        demandValues(After.MERGE, a, THREE);
        demandContext("M1", "events that a knows, the same as b", b.read().context(), a);
    }

    @Example
    @Check(rules = "V1")
    void whatAnotherReplicaHasReplacedIsRemoved() {
        Register a = Subject.make(Register.class, "a");
        Register b = Subject.make(Register.class, "b");
        a.write(NOTHING, ONE);
        b.merge(a.state());
        a.write(a.read().context(), TWO);
        RegisterState told = a.state();
        b.merge(told);
        // If a still tells of the first value, the mistake is not in the merge.
        boolean isReplaced = !told.values().containsValue(ONE);
        demandValues(After.MERGE, b, found -> isReplaced && found.containsAll(List.of(ONE, TWO)), TWO);
        Conflict.atOneReplica(Conflict::demandReplacedValueDropped);
        Conflict.acrossReplicas(Conflict::demandReplacedValueDropped);
    }

    /** Classic mistake A. A merge may take the other state, the higher id or the higher number for the later one. */
    @Example
    @Check(rules = "V1")
    void aLaterWriteElsewhereReplacesNothing() {
        for (String other : List.of("a", "c")) {
            Subject.rehearsed();
            Register b = Subject.make(Register.class, "b");
            Register later = Subject.make(Register.class, other);
            b.write(NOTHING, ONE);
            later.write(NOTHING, TWO);
            later.write(later.read().context(), THREE);
            b.merge(later.state());
            demandValues(After.MERGE, b, List.of(THREE)::equals, ONE, THREE);
        }
        Conflict.acrossReplicas(Conflict::demandUnseenValueKept);
    }

    /** Classic mistake B. */
    @Example
    @Check(rules = "V1")
    void mergedValuesAreReplacedOneByOne() {
        Conflict.acrossReplicas(Conflict::demandSeenValueReplaced);
        Conflict.atOneReplica(Conflict::demandSeenValueReplaced);
        Subject.rehearsed();
        // Without this, a merge that does nothing would pass.
        whatIsOverwrittenBeforeItArrivesNeverLives();
    }

    /** The second write has seen the first, and the third has seen neither. */
    @Property(tries = 12)
    @Check(
            rules = {"M1", "V1"},
            direct = true)
    void statesMayComeInAnyOrder(@ForAll("orders") List<Integer> order) {
        Register a = Subject.make(Register.class, "a");
        Register b = Subject.make(Register.class, "b");
        a.write(NOTHING, ONE);
        RegisterState first = a.state();
        b.merge(first);
        b.write(b.read().context(), TWO);
        RegisterState second = b.state();
        a.write(NOTHING, THREE);
        List<RegisterState> states = List.of(first, second, a.state());
        Register c = Subject.make(Register.class, "c");
        order.forEach(number -> c.merge(states.get(number)));
        demandValues(After.MERGE, c, TWO, THREE);
        Context all = new Context(Map.of("a", 2L, "b", 1L));
        demandContext("M1", "events that c knows", all, c);
    }

    @Provide
    Arbitrary<List<Integer>> orders() {
        return Arbitraries.shuffle(0, 1, 2, 0, 1, 2);
    }

    @Example
    @Check(rules = "V1")
    void whatIsOverwrittenBeforeItArrivesNeverLives() {
        Register a = Subject.make(Register.class, "a");
        Register b = Subject.make(Register.class, "b");
        a.write(NOTHING, ONE);
        RegisterState late = a.state();
        a.write(a.read().context(), TWO);
        b.merge(a.state());
        b.merge(late);
        demandValues(After.MERGE, b, TWO);
    }

    @Example
    @Check(rules = {"E2", "V1"})
    void whatAClientReplacedFromElsewhereStaysDead() {
        Register a = Subject.make(Register.class, "a");
        Register b = Subject.make(Register.class, "b");
        b.write(NOTHING, ONE);
        a.write(b.read().context(), TWO);
        a.merge(b.state());
        demandValues(After.MERGE, a, TWO);
        demandContext("E2", "events that a knows", new Context(Map.of("a", 1L, "b", 1L)), a);
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefusedAndNothingIsNoNews() {
        Register a = Subject.make(Register.class, "a");
        a.write(NOTHING, ONE);
        Read before = a.read();
        demandRefused("merge(null)", () -> a.merge(null));
        a.merge(RegisterState.empty());
        demandEqual("R1", "read() after merge(null) and the merge of an empty state", before, a.read());
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"M1", "V1", "V2", "E2"})
    void anyHistoryOfThreeReplicas(@ForAll("histories") List<Step> steps) {
        History.demand(4, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.histories(
                List.of("a", "b", "c"), Action.WRITE, Action.READ, Action.MERGE, Action.MERGE_OLD, Action.WRITE_SAME);
    }
}
