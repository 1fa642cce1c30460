package gossipkit.tests.sketch.hidden;

import gossipkit.tests.Scripts;
import gossipkit.tests.sketch.model.Step;
import java.util.List;
import net.jqwik.api.Arbitrary;

class Digests {

    static Arbitrary<List<Step>> ofManyItems() {
        Step many = Step.lackingOfMany(Step.SMALL, 100);
        return Scripts.of("many items", draw -> List.of(many), Step::simpler);
    }
}
