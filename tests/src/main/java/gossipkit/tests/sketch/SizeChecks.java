package gossipkit.tests.sketch;

import gossipkit.sketch.Shape;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.sketch.history.SizeHistories;
import gossipkit.tests.sketch.model.History;
import gossipkit.tests.sketch.model.Sizing;
import gossipkit.tests.sketch.model.Step;
import gossipkit.tests.sketch.model.Task;
import gossipkit.tests.sketch.model.Transcript;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Checks task 2 of "sketch": {@code shapeFor} sizes a Bloom filter for an item count and a false-positive rate. */
@Checks(value = "size", builtIn = true)
public class SizeChecks {

    @Example
    @Check(rules = {"S1", "S2"})
    void aThousandItemsAtOnePercent() {
        Shape found = Transcript.begin(Step.SMALL).sketch("a").shapeFor(1000, 0.01);
        new Sizing(1000, 0.01).judge(found).ifPresent(broken -> {
            throw broken;
        });
    }

    @Example
    @Check(rules = {"S1", "S2"})
    void theExamplesOfTheInstructions() {
        play(List.of(Step.size(100, 0.1), Step.size(0, 0.01), Step.size(3_000_000, 0.01)));
    }

    @Property(tries = SizeHistories.TRIES)
    @Check(rules = {"S1", "S2"})
    void anyItemsAtAnyRate(@ForAll("histories") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return SizeHistories.ordinary();
    }

    @Property(tries = SizeHistories.TRIES)
    @Check(rules = {"S1", "S2"})
    void bordersAndLimits(@ForAll("borders") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> borders() {
        return SizeHistories.borders();
    }

    private void play(List<Step> steps) {
        History.demand(Task.SIZE, steps, this::aThousandItemsAtOnePercent);
    }
}
