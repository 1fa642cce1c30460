package gossipkit.tests.versions.harness;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.Demands.demandEqual;

import gossipkit.net.Bytes;
import gossipkit.tests.CheckStep;
import gossipkit.tests.Contrast;
import gossipkit.tests.Holdings;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.versions.harness.Clauses.After;
import gossipkit.versions.Context;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** What a check insists on. */
public final class Demands {

    private Demands() {}

    /**
     * The register should hold those values and no others.
     *
     * @param rule the rule that demands it
     * @param values in any order
     */
    public static void demandValues(String rule, Register register, Bytes... values) {
        demandValues(rule, register, found -> false, values);
    }

    /** The same for rule V1, after that call. */
    public static void demandValues(After call, Register register, Bytes... values) {
        demandValues(call, register, found -> false, values);
    }

    /** The same for rule V1, after that call, in a check that looks for a classic mistake. */
    public static void demandValues(After call, Register register, Predicate<List<Bytes>> symptom, Bytes... values) {
        compare(found -> call.clause(List.of(values), found), register, symptom, values);
    }

    /**
     * The same, in a check that looks for a classic mistake.
     *
     * @param symptom whether wrong values show that mistake
     */
    public static void demandValues(String rule, Register register, Predicate<List<Bytes>> symptom, Bytes... values) {
        compare(found -> rule, register, symptom, values);
    }

    private static void compare(
            Function<List<Bytes>, String> clause, Register register, Predicate<List<Bytes>> symptom, Bytes... values) {
        List<Bytes> expected = Arrays.stream(values).sorted().toList();
        Holdings.offer(() -> {
            Read read = register.read();
            return Holdings.of(register.toString(), texts(read.values()), texts(expected))
                    .withNotes(Map.of("values", "its read() returns the context " + read.context()));
        });
        List<Bytes> found = register.read().values();
        if (!expected.equals(found)) {
            RuleBroken broken = Contrast.broken(
                    clause.apply(found), "values that read() of " + register + " returns", expected, found);
            throw CheckStep.lastAnswer().blame(symptom.test(found) ? broken.asSymptom() : broken);
        }
    }

    /**
     * The register should hold that value, and may hold others.
     *
     * @param rule the rule that demands it
     */
    public static void demandValue(String rule, Register register, Bytes value) {
        List<Bytes> found = register.read().values();
        CheckStep.lastAnswer()
                .judge(() ->
                        demand(rule, found.contains(value), value + " among the values that read() returns", found));
    }

    /** Demands the context that {@code read()} returns. */
    public static void demandContext(String rule, String what, Context expected, Register register) {
        CheckStep.nextCall()
                .judge(() -> demandEqual(rule, what, expected, register.read().context()));
    }

    /** Rule A1: write or delete should have returned that context. */
    public static void demandAnswer(String what, Context expected, Context found) {
        if (!expected.equals(found)) {
            throw CheckStep.lastAnswer()
                    .blame(Contrast.broken(Clauses.ofAnswer(expected, found), what, expected, found));
        }
    }

    /** Those values, for the table under a failure. */
    static Map<String, String> texts(List<Bytes> values) {
        return Map.of("values", values.stream().map(Contrast::element).toList().toString());
    }
}
