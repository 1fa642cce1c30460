package gossipkit.tests.versions;

import static gossipkit.tests.Demands.demandNoSymptom;
import static gossipkit.tests.versions.harness.Demands.demandAnswer;
import static gossipkit.tests.versions.harness.Demands.demandValue;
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
import gossipkit.versions.Register;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 5: a client that writes need not read before it writes again. */
@Checks(value = "answer", builtIn = true)
public class AnswerChecks {

    @Example
    @Check(rules = "A1")
    void aClientReplacesItsOwnWriteAndNoOther() {
        Register a = Subject.make(Register.class, "a");
        Context ann = a.write(NOTHING, ONE);
        a.write(NOTHING, TWO);
        a.write(ann, THREE);
        // With the right answer, a wrong value is a mistake of an earlier task.
        if (!upTo("a", 1).equals(ann)) {
            demandValues("A1", a, TWO, THREE);
        }
    }

    @Example
    @Check(rules = "A1")
    void anAnswerClaimsNothingThatWasNotShown() {
        Register a = Subject.make(Register.class, "a");
        Register b = Subject.make(Register.class, "b");
        a.write(NOTHING, ONE);
        b.merge(a.state());
        boolean merged = b.read().values().contains(ONE);
        Context ann = b.write(NOTHING, TWO);
        demandNoEventOf("a", ann);
        b.write(ann, THREE);
        demandValue(merged ? "V1.write-keeps" : "V1.merge-keeps", b, ONE);
        // This write leaves a gap, for which a class may have other code.
        demandNoEventOf("a", b.write(NOTHING, TWO));
        Conflict.atOneReplica(Conflict::demandAnswerOfWrite);
        Conflict.acrossReplicas(Conflict::demandAnswerOfWrite);
    }

    /** The client has seen nothing, so only the register can have put an event of another replica into its answer. */
    private static void demandNoEventOf(String replica, Context answer) {
        demandNoSymptom(
                "A1.nothing-unseen",
                answer != null && answer.upTo(replica) > 0,
                "an answer without " + replica + ":1, which this client was never shown",
                answer);
    }

    @Example
    @Check(rules = "A1")
    void anAnswerHasNoGap() {
        Register a = Subject.make(Register.class, "a");
        a.write(NOTHING, ONE);
        demandAnswer("answer to a client that has not seen a:1", NOTHING, a.write(NOTHING, TWO));
        demandAnswer("answer to a client that has seen all", upTo("a", 3), a.write(upTo("a", 2), THREE));
    }

    @Example
    @Check(rules = "A1")
    void aClientGoesOnAtAnotherReplica() {
        Register a = Subject.make(Register.class, "a");
        Register b = Subject.make(Register.class, "b");
        Context ann = a.write(NOTHING, ONE);
        b.merge(a.state());
        b.write(ann, TWO);
        if (!upTo("a", 1).equals(ann)) {
            demandValues("A1", b, TWO);
        }
        demandValues(After.WRITE, b, TWO);
        a.merge(b.state());
        demandValues(After.MERGE, a, TWO);
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = "A1")
    void anyHistoryOfAnswers(@ForAll("histories") List<Step> steps) {
        History.demand(5, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.histories(List.of("a", "b", "c"), Action.WRITE, Action.READ, Action.MERGE, Action.MERGE_OLD);
    }
}
