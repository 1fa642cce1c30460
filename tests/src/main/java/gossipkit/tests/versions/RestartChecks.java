package gossipkit.tests.versions;

import static gossipkit.tests.versions.harness.Demands.demandAnswer;
import static gossipkit.tests.versions.harness.Demands.demandContext;
import static gossipkit.tests.versions.harness.Demands.demandValues;
import static gossipkit.tests.versions.harness.Values.NOTHING;
import static gossipkit.tests.versions.harness.Values.ONE;
import static gossipkit.tests.versions.harness.Values.THREE;
import static gossipkit.tests.versions.harness.Values.TWO;
import static gossipkit.tests.versions.harness.Values.upTo;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.Subject;
import gossipkit.tests.versions.harness.Clauses.After;
import gossipkit.tests.versions.harness.History;
import gossipkit.tests.versions.harness.Step;
import gossipkit.tests.versions.harness.Step.Action;
import gossipkit.versions.Context;
import gossipkit.versions.Dot;
import gossipkit.versions.Register;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 7: a replica that comes back gives no name twice. */
@Checks(value = "restart", builtIn = true)
public class RestartChecks {

    @Example
    @Check(rules = "E1")
    void aWriteAfterARestartReplacesNothing() {
        Register before = Subject.make(Register.class, "a");
        before.write(NOTHING, ONE);
        Register after = Subject.make(Register.class, "a");
        after.merge(before.state());
        after.write(NOTHING, TWO);
        if (!holdsWrite(after, 2)) {
            demandValues("E1.name-is-new", after, ONE, TWO);
        } else {
            demandValues(After.WRITE, after, ONE, TWO);
        }
    }

    /** If the write has its correct name, wrong values break another rule than E1. */
    private static boolean holdsWrite(Register a, long number) {
        return a.state().values().containsKey(new Dot("a", number));
    }

    @Example
    @Check(rules = {"E1", "M1"})
    void anotherReplicaReplacesALostDisk() {
        Register lost = Subject.make(Register.class, "a");
        Register b = Subject.make(Register.class, "b");
        lost.write(NOTHING, ONE);
        lost.write(lost.read().context(), TWO);
        b.merge(lost.state());
        Register a = Subject.make(Register.class, "a");
        a.merge(b.state());
        demandContext("M1", "events that a knows", upTo("a", 2), a);
        a.write(NOTHING, THREE);
        demandContext("E1", "events that a knows after a write", upTo("a", 3), a);
        b.merge(a.state());
        if (!holdsWrite(a, 3)) {
            demandValues("E1.name-is-new", b, TWO, THREE);
        } else {
            demandValues(After.MERGE, b, TWO, THREE);
        }
    }

    @Example
    @Check(rules = {"E1", "A1"})
    void onlyAClientKnowsTheOldEvents() {
        Context ann = upTo("a", 2);
        Register a = Subject.make(Register.class, "a");
        demandAnswer("answer to a client that has seen {a=2}", upTo("a", 3), a.write(ann, THREE));
        demandContext("E1", "events that a knows", upTo("a", 3), a);
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"E1", "M1", "A1"})
    void anyHistoryWithRestarts(@ForAll("histories") List<Step> steps) {
        History.demand(7, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.histories(
                List.of("a", "b", "c"),
                Action.WRITE,
                Action.RESTART,
                Action.LOSE_DISK,
                Action.MERGE,
                Action.READ,
                Action.DELETE,
                Action.MERGE_OLD);
    }
}
