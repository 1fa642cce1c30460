package gossipkit.tests.@lab@;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.@lab@.harness.History;
import gossipkit.tests.@lab@.harness.Model;
import gossipkit.tests.@lab@.harness.Step;
import gossipkit.tests.@lab@.harness.Steps;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 2: only news is passed on. */
@Checks("news")
public class NewsChecks {

    @Example
    @Check(rules = "N1")
    void onlyAHigherLevelIsNews() {
        History.demand(Model.NEWS, List.of(Step.hear(310), Step.hear(290), Step.hear(310)));
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = "N1")
    void anyHistory(@ForAll("histories") List<Step> steps) {
        History.demand(Model.NEWS, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Steps.histories();
    }
}
