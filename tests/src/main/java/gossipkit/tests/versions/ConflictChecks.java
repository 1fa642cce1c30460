package gossipkit.tests.versions;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.versions.harness.Demands.demandContext;
import static gossipkit.tests.versions.harness.Demands.demandValue;
import static gossipkit.tests.versions.harness.Demands.demandValues;
import static gossipkit.tests.versions.harness.Values.NOTHING;
import static gossipkit.tests.versions.harness.Values.ONE;
import static gossipkit.tests.versions.harness.Values.THREE;
import static gossipkit.tests.versions.harness.Values.TWO;
import static gossipkit.tests.versions.harness.Values.upTo;

import gossipkit.net.Bytes;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Scripts;
import gossipkit.tests.Subject;
import gossipkit.tests.versions.harness.Clauses.After;
import gossipkit.tests.versions.harness.History;
import gossipkit.tests.versions.harness.Step;
import gossipkit.tests.versions.harness.Step.Action;
import gossipkit.versions.Context;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** Task 3: who has not seen a value does not replace it. */
@Checks(value = "conflict", builtIn = true)
public class ConflictChecks {

    private static final int MANY = 200;

    @Example
    @Check(rules = "V1")
    void aWriteReplacesOnlyWhatItHasSeen() {
        Register register = Subject.make(Register.class, "a");
        register.write(NOTHING, ONE);
        Context seen = register.read().context();
        register.write(NOTHING, TWO);
        demandValues(After.WRITE, register, lastWins(ONE, TWO), ONE, TWO);
        register.write(seen, THREE);
        demandValues(After.WRITE, register, TWO, THREE);
    }

    @Example
    @Check(rules = "V1")
    void twoWhoHaveReadTheSameBothWrite() {
        Register register = Subject.make(Register.class, "a");
        register.write(NOTHING, ONE);
        Context seen = register.read().context();
        register.write(seen, TWO);
        register.write(seen, THREE);
        demandValues(After.WRITE, register, lastWins(TWO, THREE), TWO, THREE);
        Conflict.atOneReplica(Conflict::demandUnseenValueKept);
    }

    /** Of two writes that have not seen each other, only the later one is left. */
    private static Predicate<List<Bytes>> lastWins(Bytes earlier, Bytes later) {
        return found -> found.contains(later) && !found.contains(earlier);
    }

    /**
     * The first turn has seen all that is there, and no later one has. One clock for all values therefore replaces the
     * first value and no other. That tells it from a class that never replaces anything.
     */
    @Property(tries = 7)
    @Check(rules = "V1")
    void clientsInTurnsLeaveTwoValuesAtMost(@ForAll @IntRange(min = 3, max = 20) int turns) {
        Register register = Subject.make(Register.class, "a");
        register.write(NOTHING, value(0));
        Context[] seen = {NOTHING, register.read().context()};
        for (int turn = 1; turn <= turns; turn++) {
            int client = turn % 2;
            register.write(seen[client], value(turn));
            demandValue("V1.write-keeps", register, value(turn));
            Read read = register.read();
            if (read.values().size() > 2) {
                RuleBroken broken = new RuleBroken(
                        "V1.write-replaces",
                        "at most 2 values after turn " + turn,
                        read.values().toString());
                List<Bytes> ofAllTurns = IntStream.rangeClosed(1, turn)
                        .mapToObj(ConflictChecks::value)
                        .toList();
                throw read.values().equals(ofAllTurns) ? broken.asSymptom() : broken;
            }
            seen[client] = read.context();
        }
    }

    @Example
    @Check(rules = "V1")
    void equalValuesOfTwoWritesAreTwo() {
        Register register = Subject.make(Register.class, "a");
        register.write(NOTHING, ONE);
        Context seen = register.read().context();
        register.write(NOTHING, ONE);
        demandValues(After.WRITE, register, ONE, ONE);
        register.write(seen, TWO);
        demandValues(After.WRITE, register, ONE, TWO);
    }

    @Example
    @Check(rules = {"V1", "E1"})
    void manyValuesLiveTogether() {
        Register register = Subject.make(Register.class, "a");
        Bytes[] values =
                IntStream.range(0, MANY).mapToObj(ConflictChecks::value).toArray(Bytes[]::new);
        for (Bytes value : values) {
            register.write(NOTHING, value);
        }
        demandValues(After.WRITE, register, values);
        demandContext("E1", "context after 200 writes", upTo("a", MANY), register);
    }

    @Example
    @Check(rules = "V2")
    void readingChangesNothing() {
        Register register = Subject.make(Register.class, "a");
        demandEqual("V2.read", "read() of a new register", new Read(List.of(), NOTHING), register.read());
        register.write(NOTHING, TWO);
        register.write(NOTHING, ONE);
        demandValues(After.WRITE, register, ONE, TWO);
        Read expected = new Read(List.of(ONE, TWO), upTo("a", 2));
        demandEqual("V2.read", "read()", expected, register.read());
        demandEqual("V2.read", "read() once more", expected, register.read());
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"V1", "V2", "E1"})
    void anyHistoryAtOneReplica(@ForAll("histories") List<Step> steps) {
        History.demand(3, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.histories(List.of("a"), Action.WRITE, Action.READ, Action.WRITE_SAME);
    }

    private static Bytes value(int number) {
        return Bytes.of((byte) number);
    }
}
