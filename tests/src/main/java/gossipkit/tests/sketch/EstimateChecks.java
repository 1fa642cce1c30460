package gossipkit.tests.sketch;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.Demands.demandNoSymptom;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.sketch.history.EstimateHistories;
import gossipkit.tests.sketch.history.RegisterHistories;
import gossipkit.tests.sketch.model.History;
import gossipkit.tests.sketch.model.Step;
import gossipkit.tests.sketch.model.Task;
import gossipkit.tests.sketch.model.Transcript;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Checks task 5 of "sketch": {@code estimate} approximates the number of distinct items (HyperLogLog). */
@Checks(value = "estimate", builtIn = true)
public class EstimateChecks {

    private static final int REGISTERS = 1024;

    @Example
    @Check(rules = {"E1", "E3"})
    void equalRegistersGiveTheRawEstimate() {
        long found = estimateOf("03".repeat(REGISTERS));
        demandEqual(
                found == 5902 ? "E3.rounded" : "E1",
                "estimate() of 1024 registers that hold 3, rounded from 5902.67",
                5903L,
                found);
    }

    /** Classic mistake C: no correction for small counts. The raw estimate is then near 0.72 times the registers. */
    @Example
    @Check(rules = {"E2", "E3"})
    void aFewItemsAreCountedByTheEmptyRegisters() {
        long found = estimateOf("01".repeat(10) + "00".repeat(REGISTERS - 10));
        demandCorrected(REGISTERS, 10, found);
        if (found == 0) {
            // The subject either does nothing, or has a bug in E2 that the other checks report.
            demand("E1", estimateOf("03".repeat(REGISTERS)) != 0, "estimate() of registers that hold 3: 5903", 0);
        }
        for (int precision : List.of(4, 6, 10, 14, 16)) {
            int registers = 1 << precision;
            Sketch a = Transcript.begin(Step.SMALL.withPrecision(precision)).sketch("a");
            demandCorrected(registers, 0, a.estimate());
            a.add(Bytes.utf8("cake"));
            demandCorrected(registers, 1, a.estimate());
            int used = registers / 16;
            demandCorrected(registers, used, estimateOf("02".repeat(used) + "00".repeat(registers - used)));
        }
    }

    private static void demandCorrected(int registers, int used, long found) {
        int empty = registers - used;
        long corrected = Math.round(registers * StrictMath.log((double) registers / empty));
        String expected = "estimate() of " + registers + " registers, of which " + empty + " hold 0: " + corrected;
        boolean isRaw = found >= 0.65 * registers && found <= 0.77 * registers;
        demandNoSymptom("E2.used-for-small-counts", isRaw, expected, found + ", about the raw estimate");
    }

    /** {@code ranks} has one hex byte for each register: its rank, or 0 if empty. The filter's bits are arbitrary. */
    private static long estimateOf(String ranks) {
        Registers registers = new Registers(Bytes.parse(ranks));
        SketchSettings settings = Step.SMALL.withPrecision(registers.precision());
        Sketch a = Transcript.begin(settings).sketch("a");
        a.merge(new Filter(settings.shape(), settings.salt(), Bytes.parse("62a00b")), registers);
        return a.estimate();
    }

    @Property(tries = RegisterHistories.PRECISIONS)
    @Check(rules = {"E1", "E2", "E3"})
    void everyPrecision(@ForAll("precisions") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> precisions() {
        return EstimateHistories.everyPrecision();
    }

    @Property(tries = EstimateHistories.TRIES)
    @Check(rules = {"E1", "E2", "E3"})
    void bothSidesOfTheSmallRange(@ForAll("smallRange") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> smallRange() {
        return EstimateHistories.smallRange();
    }

    @Property(tries = EstimateHistories.HIGH)
    @Check(rules = {"E1", "E2", "E3"})
    void theHighestRanks(@ForAll("highRanks") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> highRanks() {
        return EstimateHistories.highRanks();
    }

    @Property(tries = EstimateHistories.TRIES)
    @Check(rules = {"E1", "E2", "E3"})
    void anyHistory(@ForAll("histories") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return EstimateHistories.ordinary();
    }

    private void play(List<Step> steps) {
        History.demand(Task.ESTIMATE, steps, this::equalRegistersGiveTheRawEstimate);
    }
}
