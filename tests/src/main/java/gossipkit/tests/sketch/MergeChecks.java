package gossipkit.tests.sketch;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.Demands.demandNoSymptom;
import static gossipkit.tests.Demands.demandRefused;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.sketch.history.MergeHistories;
import gossipkit.tests.sketch.model.Differences;
import gossipkit.tests.sketch.model.History;
import gossipkit.tests.sketch.model.Item;
import gossipkit.tests.sketch.model.Step;
import gossipkit.tests.sketch.model.Task;
import gossipkit.tests.sketch.model.Transcript;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Checks task 4 of "sketch": a merged sketch equals a sketch to which all the items were added directly. */
@Checks(value = "merge", builtIn = true)
public class MergeChecks {

    private static final Filter EMPTY = new Filter(Step.SMALL.shape(), Step.SMALL.salt(), Bytes.parse("000000"));

    @Example
    @Check(rules = {"M1", "M2", "M3"})
    void twoSketchesMergeIntoThatOfTheUnion() {
        Transcript run = Transcript.begin(Step.SMALL);
        Sketch a = withItems(run.sketch("a"), "cake", "soup");
        Sketch b = withItems(run.sketch("b"), "soup", "tea");
        Sketch union = withItems(run.sketch("union"), "cake", "soup", "tea");
        demandEqual("M3.true-if-it-fits", "the result of merge", true, a.merge(b.filter(), b.registers()));
        Filter merged = a.filter();
        demand("M1.no-bit-is-lost", !EMPTY.equals(merged), "a filter with the bits of three items", "no bits set");
        Filter whole = union.filter();
        Differences.demandEqual(
                Differences.clauseOfMerge(whole, merged), "filter() of a, as that of union", whole, merged);
        Differences.demandEqual("M2", "registers() of a, as those of union", union.registers(), a.registers());
    }

    /** Classic mistake B: a merge adds up the ranks (register values). No other bug turns 3 and 6 into 9. */
    @Example
    @Check(rules = {"M2", "M3"})
    void ranksAreNotSummed() {
        Sketch a = Transcript.begin(Step.SMALL).sketch("a");
        boolean fits = a.merge(EMPTY, onlyInRegisterZero(3));
        a.merge(EMPTY, onlyInRegisterZero(6));
        boolean summed = onlyInRegisterZero(9).equals(a.registers());
        demandNoSymptom("M2", summed, "6 in register 0, the higher of 3 and 6", "9, their sum");
        demandEqual("M3.true-if-it-fits", "the result of the first merge", true, fits);
        for (int precision : List.of(4, 10, 12)) {
            Transcript run = Transcript.begin(Step.SMALL.withPrecision(precision));
            Sketch own = withItems(run.sketch("a"), "cake", "soup");
            Sketch other = withItems(run.sketch("b"), "soup", "tea", "milk");
            demandNoSum(own, other.filter(), other.registers());
            for (String rank : List.of("06", "03", "06", "0c")) {
                demandNoSum(own, other.filter(), new Registers(Bytes.parse(rank.repeat(1 << precision))));
            }
        }
    }

    /** Fails only above the bitwise OR of both ranks: OR is a lesser bug, since its ranks do not grow without end. */
    private static void demandNoSum(Sketch sketch, Filter filter, Registers registers) {
        byte[] before = sketch.registers().ranks().toArray();
        byte[] given = registers.ranks().toArray();
        sketch.merge(filter, registers);
        byte[] after = sketch.registers().ranks().toArray();
        for (int at = 0; at < Math.min(before.length, given.length); at++) {
            if (after[at] > (before[at] | given[at]) && after[at] <= before[at] + given[at]) {
                String expected = "the higher of " + before[at] + " and " + given[at] + " in register " + at;
                throw new RuleBroken("M2", expected, String.valueOf(after[at])).asSymptom();
            }
        }
    }

    /** A separate check, since a wrong rank may make {@code Registers} throw, and a crash fails all listed rules. */
    @Example
    @Check(rules = "M2")
    void theHighestRanksAreKept() {
        for (int precision : List.of(4, 7)) {
            int highest = Long.SIZE + 1 - precision;
            int[] ranks = {0, 31, 32, highest};
            byte[] first = new byte[1 << precision];
            byte[] second = first.clone();
            byte[] higher = first.clone();
            for (int register = 0; register < 1 << precision; register++) {
                // All pairs of these ranks; in further registers, all other ranks.
                first[register] = (byte) ranks[register % 4];
                second[register] = (byte) (register < 16 ? ranks[register / 4] : register % highest);
                higher[register] = (byte) Math.max(first[register], second[register]);
            }
            Sketch a = Transcript.begin(Step.SMALL.withPrecision(precision)).sketch("a");
            a.merge(EMPTY, new Registers(Bytes.of(first)));
            a.merge(EMPTY, new Registers(Bytes.of(second)));
            Differences.demandEqual(
                    "M2", "registers() after both merges", new Registers(Bytes.of(higher)), a.registers());
        }
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefusedAndChangesNothing() {
        Sketch a = Transcript.begin(Step.SMALL).sketch("a");
        Filter full = new Filter(EMPTY.shape(), EMPTY.salt(), Bytes.parse("ffff0f"));
        List<Filter> filters = List.of(
                full, new Filter(full.shape(), 1, full.content()), new Filter(new Shape(2, 1), 0, Bytes.parse("03")));
        for (String item : List.of("cake", "soup")) {
            Filter filterBefore = a.filter();
            Registers registersBefore = a.registers();
            demandRefused("merge(null, null)", () -> a.merge(null, null));
            filters.forEach(filter -> demandRefused("merge(filter, null)", () -> a.merge(filter, null)));
            for (int count : List.of(16, 32)) {
                Registers registers = new Registers(Bytes.parse("09".repeat(count)));
                demandRefused("merge(null, registers)", () -> a.merge(null, registers));
            }
            Differences.demandEqual("R1", "filter() unchanged by the calls with null", filterBefore, a.filter());
            Differences.demandEqual(
                    "R1", "registers() unchanged by the calls with null", registersBefore, a.registers());
            a.add(Bytes.utf8(item));
        }
    }

    private static Sketch withItems(Sketch sketch, String... items) {
        Item.named(items).forEach(item -> sketch.add(item.bytes()));
        return sketch;
    }

    private static Registers onlyInRegisterZero(int rank) {
        return new Registers(Bytes.of(Arrays.copyOf(new byte[] {(byte) rank}, 1 << Step.SMALL.precision())));
    }

    @Property(tries = MergeHistories.TRIES)
    @Check(rules = {"M1", "M2", "M3"})
    void anyHistory(@ForAll("histories") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return MergeHistories.ordinary();
    }

    @Property(tries = MergeHistories.TRIES)
    @Check(rules = {"M1", "M2", "M3"})
    void anyBitsAndRanks(@ForAll("noise") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> noise() {
        return MergeHistories.noise();
    }

    @Property(tries = MergeHistories.MISFIT_TRIES)
    @Check(rules = {"M1", "M2", "M3"})
    void whatDoesNotFitIsRefused(@ForAll("misfits") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> misfits() {
        return MergeHistories.misfits();
    }

    @Property(tries = MergeHistories.LARGE)
    @Check(rules = {"M1", "M2", "M3"})
    void largeSketchesAndManyMerges(@ForAll("large") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> large() {
        return MergeHistories.large();
    }

    private void play(List<Step> steps) {
        History.demand(Task.MERGE, steps, this::twoSketchesMergeIntoThatOfTheUnion);
    }
}
