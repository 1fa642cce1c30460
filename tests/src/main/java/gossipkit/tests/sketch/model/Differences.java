package gossipkit.tests.sketch.model;

import gossipkit.sketch.Filter;
import gossipkit.sketch.Registers;
import gossipkit.tests.RuleBroken;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/** Builds the failure for a wrong Bloom filter or wrong registers in "sketch", with a drawing of both versions. */
public final class Differences {

    private Differences() {}

    public static void demandEqual(String rule, String what, Filter expected, Filter found) {
        if (expected == null || !expected.equals(found)) {
            throw between(rule, what, expected, found, Map.of(), "");
        }
    }

    public static void demandEqual(String rule, String what, Registers expected, Registers found) {
        if (expected == null || !expected.equals(found)) {
            throw between(rule, what, expected, found, Map.of(), "");
        }
    }

    /** {@code rows} are extra labelled rows to draw. {@code notes} go above them, each line after a line break. */
    static RuleBroken between(
            String rule, String what, Filter expected, Filter found, Map<String, SketchContents> rows, String notes) {
        if (expected == null) {
            return new RuleBroken(rule, "a filter", "null");
        }
        if (!Texts.kind(expected).equals(Texts.kind(found))) {
            return new RuleBroken(rule, what + ": " + Texts.kind(expected), Texts.kind(found));
        }
        BitSet correct = SketchContents.bitsOf(expected);
        BitSet actual = SketchContents.bitsOf(found);
        RowDiagram table = RowDiagram.ofBits(expected.shape().bits());
        rows.forEach((label, row) -> table.row(label, row.bits()));
        String diagram =
                table.row("expected", correct).row("found", actual).marking(bit -> correct.get(bit) != actual.get(bit));
        String summary = Texts.bits(actual) + " (missing: " + onlyIn(correct, actual) + "; wrongly set: "
                + onlyIn(actual, correct) + ")";
        return new RuleBroken(rule, what + ": " + Texts.bits(correct), summary + notes + diagram);
    }

    static RuleBroken between(
            String rule,
            String what,
            Registers expected,
            Registers found,
            Map<String, SketchContents> rows,
            String notes) {
        if (expected == null || found == null) {
            return new RuleBroken(rule, "registers", "null");
        }
        if (expected.precision() != found.precision()) {
            return new RuleBroken(rule, what + ": precision " + expected.precision(), "precision " + found.precision());
        }
        byte[] correct = expected.ranks().toArray();
        byte[] actual = found.ranks().toArray();
        RowDiagram table = RowDiagram.ofRegisters(correct.length);
        rows.forEach((label, row) -> table.row(label, row.ranks()));
        String diagram = table.row("expected", correct)
                .row("found", actual)
                .marking(register -> correct[register] != actual[register]);
        int first = Arrays.mismatch(correct, actual);
        return new RuleBroken(
                rule,
                what + ": " + correct[first] + " in register " + first,
                actual[first] + " in register " + first + notes + diagram);
    }

    /** Returns the clause that {@code add} breaks if it stores the rank {@code found}. */
    public static String clauseOfRank(int precision, int expected, int found) {
        if (found == expected - 1) {
            return "H2.one-more-than-the-zeros";
        }
        return expected == SketchContents.highestRank(precision) && found > expected ? "H2.only-zeros" : "H2";
    }

    /** Returns the clause that a merge breaks if it leaves the filter {@code found}. */
    public static String clauseOfMerge(Filter expected, Filter found) {
        boolean lost = expected != null
                && found != null
                && !SketchContents.bitsOf(expected).stream().allMatch(SketchContents.bitsOf(found)::get);
        return lost ? "M1.no-bit-is-lost" : "M1.no-bit-is-added";
    }

    private static String onlyIn(BitSet one, BitSet other) {
        List<Integer> bits = one.stream().filter(bit -> !other.get(bit)).boxed().toList();
        return bits.isEmpty() ? "none" : Texts.list(bits);
    }
}
