package gossipkit.tests.versions;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.Demands.demandRefused;
import static gossipkit.tests.versions.harness.Demands.demandContext;
import static gossipkit.tests.versions.harness.Demands.demandValues;
import static gossipkit.tests.versions.harness.Values.NOTHING;
import static gossipkit.tests.versions.harness.Values.ONE;
import static gossipkit.tests.versions.harness.Values.TWO;
import static gossipkit.tests.versions.harness.Values.upTo;

import gossipkit.net.Bytes;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Subject;
import gossipkit.tests.versions.harness.Clauses.After;
import gossipkit.versions.Context;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import java.util.Map;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Task 2: who has read a value replaces it. */
@Checks(value = "overwrite", builtIn = true)
public class OverwriteChecks {

    /** More than a byte can count, and than there are small numbers that the JVM keeps as objects. */
    private static final int TURNS = 300;

    @Example
    @Check(rules = "V1")
    void whoHasReadAValueReplacesIt() {
        Register register = Subject.make(Register.class, "a");
        register.write(NOTHING, ONE);
        register.write(register.read().context(), TWO);
        demandValues(After.WRITE, register, TWO);
    }

    @Example
    @Check(rules = {"E1", "V1"})
    void anEqualValueIsANewEvent() {
        Register register = Subject.make(Register.class, "a");
        register.write(NOTHING, ONE);
        register.write(register.read().context(), ONE);
        demandValues(After.WRITE, register, ONE);
        demandKnown("E1", register, upTo("a", 2));
    }

    @Example
    @Check(rules = {"E1", "V1"})
    void manyTurnsLeaveOneValue() {
        Register register = Subject.make(Register.class, "a");
        for (int turn = 1; turn <= TURNS; turn++) {
            Bytes value = Bytes.utf8("turn " + turn);
            register.write(register.read().context(), value);
            demandValues(After.WRITE, register, value);
        }
        demandKnown("E1", register, upTo("a", TURNS));
    }

    @Property(tries = 20)
    @Check(rules = {"E1", "E2"})
    void whatAClientSawElsewhereIsLearnt(
            @ForAll @IntRange(min = 1, max = 4) int elsewhere, @ForAll @IntRange(max = 4) int here) {
        Register other = Subject.make(Register.class, "b");
        Register register = Subject.make(Register.class, "a");
        write(other, elsewhere);
        write(register, here);
        Context seen = other.read().context();
        register.write(seen, ONE);
        demandEqual(
                "E1",
                "number of the new event",
                here + 1L,
                register.read().context().upTo("a"));
        demandKnown("E2", register, new Context(Map.of("a", here + 1L, "b", (long) elsewhere)));
    }

    private static void write(Register register, int times) {
        for (int i = 0; i < times; i++) {
            register.write(NOTHING, TWO);
        }
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefusedAndChangesNothing() {
        Register register = Subject.make(Register.class, "a");
        register.write(NOTHING, ONE);
        Read before = register.read();
        demandRefused("new VersionedRegister(null)", () -> Subject.make(Register.class, (Object) null));
        demandRefused("write(null, 02)", () -> register.write(null, TWO));
        demandRefused("write({a=1}, null)", () -> register.write(upTo("a", 1), null));
        demandEqual("R1", "read() after the calls with null, as before", before, register.read());
    }

    private static void demandKnown(String rule, Register register, Context expected) {
        demandContext(rule, "context that read() returns", expected, register);
    }
}
