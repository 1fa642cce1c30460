package gossipkit.tests.sketch;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.Demands.demandNoSymptom;

import gossipkit.net.Bytes;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Sketch;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.sketch.history.RegisterHistories;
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

/** Checks task 3 of "sketch": each HyperLogLog register keeps the highest rank (leading zeros + 1) of its items. */
@Checks(value = "registers", builtIn = true)
public class RegistersChecks {

    @Example
    @Check(rules = {"H1", "H2"})
    void anItemPutsItsRankIntoItsRegister() {
        Registers found = afterAdding(4, 0x5200_0000_0000_0000L);
        int rank = found == null ? 0 : rankIn(found, 5);
        boolean inWrongRegister =
                found != null && rank == 0 && found.ranks().hex().matches(".*[^0].*");
        Registers expected = new Registers(Bytes.parse("00".repeat(5) + "03" + "00".repeat(10)));
        String what = "registers() after add(x), whose first begins with the bits 0101 0010";
        Differences.demandEqual(inWrongRegister ? "H1" : Differences.clauseOfRank(4, 3, rank), what, expected, found);
    }

    /**
     * Classic mistake A: the rank also counts the first {@code precision} bits of the hash, which select the register.
     * The hash has its last bit set, so that selecting the register by the lowest bits is not taken for this mistake.
     */
    @Example
    @Check(rules = {"H2", "H3"})
    void theRankBeginsAfterTheBitsOfTheRegister() {
        Registers found = afterAdding(4, 0x0200_0000_0000_0001L);
        demand(
                "H3.the-higher-rank-stays",
                found != null && found.ranks().hex().matches(".*[^0].*"),
                "a register above 0",
                "none");
        for (int precision : List.of(4, 7, 10, 16)) {
            demandRegisterBitsNotCounted(precision, 0);
            demandRegisterBitsNotCounted(precision, (1 << precision) - 1);
        }
    }

    private static void demandRegisterBitsNotCounted(int precision, int register) {
        int rankBits = Long.SIZE - precision;
        List<Integer> ranks = List.of(1, 3, 30);
        List<Item> items = ranks.stream()
                .map(rank -> Item.chosen("x" + rank, (long) register << rankBits | 1L << (rankBits - rank) | 1, 1))
                .toList();
        Sketch a = Transcript.begin(Step.SMALL.withPrecision(precision), Item.hasherOf(items))
                .sketch("a");
        for (int rank : ranks) {
            a.add(Bytes.utf8("x" + rank));
            Registers found = a.registers();
            boolean counted =
                    found != null && found.precision() == precision && rankIn(found, register) == rank + precision;
            demandNoSymptom(
                    "H2.after-the-register-bits",
                    counted,
                    "rank " + rank + " in register " + register + " after add(x" + rank + ")",
                    "rank " + (rank + precision) + ", as if the " + precision
                            + " bits that number the register were counted too");
        }
    }

    /** A separate check, since a wrong rank may make {@code Registers} throw, and a crash fails all listed rules. */
    @Example
    @Check(rules = "H2")
    void nothingButZerosGivesTheHighestRank() {
        for (int precision : List.of(4, 5, 10, 16)) {
            for (long first : List.of(0L, -1L << (Long.SIZE - precision))) {
                Registers found = afterAdding(precision, first);
                demand("H2", found != null, "registers", "null");
                byte[] ranks = found.ranks().toArray();
                Arrays.sort(ranks);
                String what =
                        "the rank of x, whose first has only zeros after the " + precision + " bits of its register";
                int highest = Long.SIZE + 1 - precision;
                int rank = ranks[ranks.length - 1];
                demandEqual(Differences.clauseOfRank(precision, highest, rank), what, highest, rank);
            }
        }
    }

    /** Adds one item to a new sketch. {@code first} is the half of its hash that decides its register and rank. */
    private static Registers afterAdding(int precision, long first) {
        Item x = Item.chosen("x", first, 1);
        Sketch a = Transcript.begin(Step.SMALL.withPrecision(precision), Item.hasherOf(List.of(x)))
                .sketch("a");
        a.add(x.bytes());
        return a.registers();
    }

    private static int rankIn(Registers registers, int register) {
        return registers.ranks().toArray()[register];
    }

    @Property(tries = RegisterHistories.ORDINARY)
    @Check(rules = {"H1", "H2", "H3"})
    void anyHistory(@ForAll("histories") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return RegisterHistories.ordinary();
    }

    @Property(tries = RegisterHistories.PRECISIONS)
    @Check(rules = {"H1", "H2", "H3"})
    void everyPrecision(@ForAll("precisions") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> precisions() {
        return RegisterHistories.everyPrecision();
    }

    @Property(tries = RegisterHistories.SWEEPS)
    @Check(rules = {"H1", "H2", "H3"})
    void everyRankAndALongLife(@ForAll("ranks") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> ranks() {
        return RegisterHistories.everyRank();
    }

    private void play(List<Step> steps) {
        History.demand(Task.REGISTERS, steps, this::anItemPutsItsRankIntoItsRegister);
    }
}
