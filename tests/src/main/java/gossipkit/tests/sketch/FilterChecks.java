package gossipkit.tests.sketch;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.Demands.demandRefused;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.sketch.history.FilterHistories;
import gossipkit.tests.sketch.model.Differences;
import gossipkit.tests.sketch.model.History;
import gossipkit.tests.sketch.model.Item;
import gossipkit.tests.sketch.model.Step;
import gossipkit.tests.sketch.model.Task;
import gossipkit.tests.sketch.model.Transcript;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Checks task 1 of "sketch": the Bloom filter sets the correct bits, and never forgets an item. */
@Checks(value = "filter", builtIn = true)
public class FilterChecks {

    private static final Bytes CAKE = Bytes.utf8("cake");
    private static final Bytes MILK = Bytes.utf8("milk");

    @Example
    @Check(rules = "F3")
    void itMightContainWhatWasAddedAndNothingElse() {
        Sketch a = Transcript.begin(SketchSettings.defaults()).sketch("a");
        a.add(CAKE);
        demandEqual("F3.finds-what-was-added", "mightContain(cake)", true, a.mightContain(CAKE));
        demandEqual("F3.false-if-one-is-clear", "mightContain(milk)", false, a.mightContain(MILK));
    }

    @Example
    @Check(rules = {"F1", "F2", "F3"})
    void theExampleOfTheInstructions() {
        List<Step> steps = new ArrayList<>(List.of(Step.begin(Step.SMALL)));
        Item.named("cake", "soup", "tea").forEach(item -> steps.add(Step.add(item)));
        Item.named("tea", "milk", "fish").forEach(item -> steps.add(Step.ask(item)));
        play(steps);
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefusedAndChangesNothing() {
        Sketch a = Transcript.begin(Step.SMALL.withShape(new Shape(8, 3))).sketch("a");
        // A shortcut for an empty filter or a full one must not overlook null.
        for (int items : List.of(0, 1, 30)) {
            Item.numbered("item", items).forEach(item -> a.add(item.bytes()));
            Filter before = a.filter();
            demandRefused("add(null)", () -> a.add(null));
            demandRefused("mightContain(null)", () -> a.mightContain(null));
            Differences.demandEqual("R1", "filter() unchanged by the calls with null", before, a.filter());
        }
    }

    @Example
    @Check(rules = {"F3", "R2"})
    void sketchesAreAlikeAndShareNothing() {
        itMightContainWhatWasAddedAndNothingElse();
        Transcript run = Transcript.begin(Step.SMALL);
        Sketch a = run.sketch("a");
        Sketch b = run.sketch("b");
        Filter empty = b.filter();
        a.add(CAKE);
        Filter withCake = a.filter();
        Differences.demandEqual("R2", "filter() of b, unchanged by the call of a", empty, b.filter());
        run.sketch("c").add(MILK);
        b.add(CAKE);
        Differences.demandEqual("R2", "filter() of b, as that of a", withCake, b.filter());
    }

    @Property(tries = FilterHistories.ORDINARY)
    @Check(rules = {"F1", "F2", "F3"})
    void anyHistory(@ForAll("histories") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return FilterHistories.ordinary();
    }

    @Property(tries = FilterHistories.LARGE)
    @Check(rules = {"F1", "F2", "F3"})
    void largeFiltersAndLongLives(@ForAll("large") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> large() {
        return FilterHistories.large();
    }

    private void play(List<Step> steps) {
        History.demand(Task.FILTER, steps, this::itMightContainWhatWasAddedAndNothingElse);
    }
}
