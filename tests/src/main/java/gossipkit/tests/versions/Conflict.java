package gossipkit.tests.versions;

import static gossipkit.tests.Demands.demandNoSymptom;
import static gossipkit.tests.versions.harness.Values.NOTHING;
import static gossipkit.tests.versions.harness.Values.ONE;
import static gossipkit.tests.versions.harness.Values.THREE;
import static gossipkit.tests.versions.harness.Values.TWO;

import gossipkit.net.Bytes;
import gossipkit.tests.Subject;
import gossipkit.versions.Context;
import gossipkit.versions.Dot;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Tests for the classic mistakes of the lab "versions" in one situation: replica b holds the value 01, which a client
 * has read with the context {@code seen}, and 02, which it has not. A dot names one write or delete, a context is a set
 * of dots, and an answer is the context that a write or delete returns. Other wrong results are left to other checks.
 */
record Conflict(Register b, Context seen) {

    /** Runs the demand on conflicts of few and of many values, all written at replica b. */
    static void atOneReplica(Consumer<Conflict> demand) {
        // The arguments: where 01 is written, where 02 is written, and how many more values b gets.
        play("b", "b", 0, demand);
        play("b", "b", 10, demand);
    }

    /** Runs the demand on conflicts in which one value or both have come from other replicas. */
    static void acrossReplicas(Consumer<Conflict> demand) {
        play("b", "a", 0, demand);
        play("a", "b", 0, demand);
        play("a", "c", 0, demand);
    }

    private static void play(String originOfOne, String originOfTwo, int extraValues, Consumer<Conflict> demand) {
        Subject.rehearsed();
        Register b = Subject.make(Register.class, "b");
        writeVia(ONE, originOfOne, b);
        Context seen = b.read().context();
        writeVia(TWO, originOfTwo, b);
        for (int value = 0; value < extraValues; value++) {
            b.write(NOTHING, Bytes.of((byte) (0x10 + value)));
        }
        if (seen.upTo(originOfOne) == 1 && b.read().values().containsAll(List.of(ONE, TWO))) {
            demand.accept(new Conflict(b, seen));
        }
    }

    private static void writeVia(Bytes value, String origin, Register b) {
        if (origin.equals("b")) {
            b.write(NOTHING, value);
        } else {
            Register other = Subject.make(Register.class, origin);
            other.write(NOTHING, value);
            b.merge(other.state());
        }
    }

    /** Mistake A: the last writer wins. */
    void demandUnseenValueKept() {
        b.write(seen, THREE);
        List<Bytes> found = b.read().values();
        demandNoSymptom("V1.write-keeps", found.equals(List.of(THREE)), "02 in b, since no write has seen it", found);
    }

    /** Mistake B: all values share one clock, so a write replaces them only if the client has seen all of them. */
    void demandSeenValueReplaced() {
        b.write(seen, THREE);
        Read read = b.read();
        if (read.values().containsAll(List.of(ONE, TWO, THREE))) {
            b.write(read.context(), Bytes.of((byte) 4));
            demandNoSymptom(
                    "V1.write-replaces",
                    b.read().values().size() == 1,
                    "no 01 in b after the write of 03, which has seen it",
                    read.values());
        }
    }

    /** Mistake C: a merge keeps everything. Replica d replaces 01, and then each side merges the other's state. */
    void demandReplacedValueDropped() {
        Register d = Subject.make(Register.class, "d");
        d.write(seen, THREE);
        RegisterState old = b.state();
        RegisterState news = d.state();
        if (news.context().vector().entrySet().containsAll(seen.vector().entrySet())) {
            demandNoUnion(b, news);
            demandNoUnion(d, old);
        }
    }

    private static void demandNoUnion(Register register, RegisterState other) {
        register.merge(other);
        List<Bytes> found = register.read().values();
        demandNoSymptom(
                "V1.merge-removes",
                found.containsAll(List.of(ONE, TWO, THREE)),
                "no 01 in " + register + ", since the write of 03 has seen it",
                found);
    }

    /** Mistake D: the context that {@code write} returns covers a value that the client has not seen. */
    void demandAnswerOfWrite() {
        demandNothingUnseen(b.write(seen, THREE));
    }

    /** Mistake D: the context that {@code delete} returns covers a value that the client has not seen. */
    void demandAnswerOfDelete() {
        long before = b.read().context().upTo("b");
        Context answer = b.delete(seen);
        // If the delete has reused the dot of the write of 02, the bug is in its numbering, not in its answer.
        if (b.read().context().upTo("b") > before) {
            demandNothingUnseen(answer);
        }
    }

    /** Ignores the answer of a call that leaves 01 alive, because that method may be a stub. */
    private void demandNothingUnseen(Context answer) {
        Map<Dot, Bytes> values = b.state().values();
        boolean coversTwo = answer != null
                && values.keySet().stream()
                        .filter(dot -> values.get(dot).equals(TWO) && !covers(seen, dot))
                        .anyMatch(dot -> covers(answer, dot));
        demandNoSymptom(
                "A1.nothing-unseen",
                coversTwo && !values.containsValue(ONE),
                "an answer without the write of 02, which this client was never shown",
                answer);
    }

    private static boolean covers(Context context, Dot dot) {
        return dot.number() <= context.upTo(dot.replica());
    }
}
