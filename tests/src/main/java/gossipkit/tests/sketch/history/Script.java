package gossipkit.tests.sketch.history;

import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import gossipkit.tests.sketch.model.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import net.jqwik.api.Arbitrary;

/** A history that is being written. */
record Script(Draw draw, Choices choices, List<Step> steps) {

    /** The histories that this author writes, one for each try of a check. */
    static Arbitrary<List<Step>> all(String name, Consumer<Script> author) {
        return Scripts.of("sketch " + name, draw -> {
            Script script = new Script(draw, new Choices(draw), new ArrayList<>());
            author.accept(script);
            return script.steps;
        });
    }

    /** Which try it is for, from 0. */
    int number() {
        return draw.number();
    }

    SketchSettings begin(SketchSettings settings) {
        then(Step.begin(settings));
        return settings;
    }

    void then(Step... more) {
        steps.addAll(List.of(more));
    }

    /** Repeats an episode until the history has about so many steps. The exact length decides how often the model looks. */
    void fillTo(int length, Runnable episode) {
        int end = length + draw.below(4);
        while (steps.size() < end) {
            episode.run();
        }
    }
}
