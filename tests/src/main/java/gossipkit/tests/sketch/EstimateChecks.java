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

/** Task 5: the registers tell about how many different items there are. */
@Checks("estimate")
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

    /** Classic mistake C. The raw estimate of so few items is 0.72 r, and about that with any alpha. */
    @Example
    @Check(rules = {"E2", "E3"})
    void aFewItemsAreCountedByTheEmptyRegisters() {
        long found = estimateOf("01".repeat(10) + "00".repeat(REGISTERS - 10));
        String expected = "estimate() of 1024 registers, of which 1014 hold 0: 10";
        boolean isRaw = found >= 0.65 * REGISTERS && found <= 0.75 * REGISTERS;
        demandNoSymptom("E2.used-for-small-counts", isRaw, expected, found + ", the raw estimate");
        if (found == 0) {
            // Either a class that does nothing, or a mistake in E2 that the other checks name.
            demand("E1", estimateOf("03".repeat(REGISTERS)) != 0, "estimate() of registers that hold 3: 5903", 0);
        }
    }

    private static long estimateOf(String ranks) {
        SketchSettings settings = Step.SMALL.withPrecision(10);
        Sketch a = Transcript.begin(settings).sketch("a");
        a.merge(
                new Filter(settings.shape(), settings.salt(), Bytes.parse("62a00b")),
                new Registers(Bytes.parse(ranks)));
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
