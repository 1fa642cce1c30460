package gossipkit.tests.versions;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.Demands.demandRefused;
import static gossipkit.tests.versions.harness.Demands.demandAnswer;
import static gossipkit.tests.versions.harness.Demands.demandContext;
import static gossipkit.tests.versions.harness.Demands.demandValues;
import static gossipkit.tests.versions.harness.Values.NOTHING;
import static gossipkit.tests.versions.harness.Values.ONE;
import static gossipkit.tests.versions.harness.Values.THREE;
import static gossipkit.tests.versions.harness.Values.TWO;
import static gossipkit.tests.versions.harness.Values.upTo;

import gossipkit.net.Bytes;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.Subject;
import gossipkit.tests.Trial;
import gossipkit.tests.versions.harness.Clauses.After;
import gossipkit.tests.versions.harness.History;
import gossipkit.tests.versions.harness.Step;
import gossipkit.tests.versions.harness.Step.Action;
import gossipkit.versions.Context;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 6: what is deleted never comes back, and what is written later is not lost. */
@Checks(value = "delete", builtIn = true)
public class DeleteChecks {

    @Example
    @Check(rules = "V1")
    void deletedStaysDeletedAndALaterWriteArrives() {
        Register a = Subject.make(Register.class, "a");
        Register b = Subject.make(Register.class, "b");
        a.write(NOTHING, ONE);
        RegisterState old = a.state();
        b.merge(old);
        a.delete(a.read().context());
        demandValues(After.DELETE, a);
        a.merge(old);
        demandValues(After.MERGE, a);
        a.write(NOTHING, TWO);
        b.merge(a.state());
        demandValues(After.MERGE, b, TWO);
    }

    @Example
    @Check(rules = "V1")
    void aValueThatTheClientHasNotSeenLives() {
        Register a = Subject.make(Register.class, "a");
        a.write(NOTHING, ONE);
        Context seen = a.read().context();
        a.write(NOTHING, TWO);
        a.delete(NOTHING);
        demandValues(After.DELETE, a, ONE, TWO);
        a.delete(seen);
        demandValues(After.DELETE, a, TWO);
    }

    @Example
    @Check(rules = {"V1", "E1"})
    void anEmptyValueIsAValue() {
        Register a = Subject.make(Register.class, "a");
        Register b = Subject.make(Register.class, "b");
        a.write(NOTHING, Bytes.of());
        demandValues(After.WRITE, a, Bytes.of());
        b.merge(a.state());
        demandValues(After.MERGE, b, Bytes.of());
        a.delete(a.read().context());
        demandValues(After.DELETE, a);
        demandContext("E1", "context after a write and a delete", upTo("a", 2), a);
    }

    @Example
    @Check(rules = {"E1", "A1"})
    void aDeleteIsAnEventAlsoWhereNothingIs() {
        Conflict.acrossReplicas(Conflict::demandAnswerOfDelete);
        Subject.rehearsed();
        Register a = Subject.make(Register.class, "a");
        demandAnswer("answer to the first delete", upTo("a", 1), a.delete(NOTHING));
        demandAnswer("answer to a client that has not seen it", NOTHING, a.delete(NOTHING));
        a.write(NOTHING, THREE);
        demandEqual("E1", "read() after two deletes and a write", new Read(List.of(THREE), upTo("a", 3)), a.read());
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefusedAndChangesNothing() {
        Register a = Subject.make(Register.class, "a");
        a.write(NOTHING, ONE);
        Read before = a.read();
        demandRefused("delete(null)", () -> a.delete(null));
        demandEqual("R1", "read() after delete(null), as before", before, a.read());
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"E1", "V1", "A1"})
    void anyHistoryWithDeletes(@ForAll("histories") List<Step> steps) {
        History.demand(6, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.histories(
                List.of("a", "b", "c"), Action.WRITE, Action.DELETE, Action.READ, Action.MERGE, Action.MERGE_OLD);
    }

    @Property(tries = Trial.CARELESS_TRIES)
    @Check(rules = "R1")
    void anyCarelessCaller(@ForAll("mixed") List<Step> steps) {
        History.trial(6, steps).demandRobustness();
    }

    @Provide
    Arbitrary<List<Step>> mixed() {
        return Step.mixed();
    }
}
