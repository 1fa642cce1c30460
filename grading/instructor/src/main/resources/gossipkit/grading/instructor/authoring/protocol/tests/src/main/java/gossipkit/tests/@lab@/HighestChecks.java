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

/** Task 1: a member knows how high the water was. */
@Checks("highest")
public class HighestChecks {

    @Example
    @Check(rules = "H1")
    void aLevelIsRemembered() {
        History.demand(Model.HIGHEST, List.of(Step.read(310), Step.receive(320)));
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = "H1")
    void anyHistory(@ForAll("histories") List<Step> steps) {
        History.demand(Model.HIGHEST, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Steps.histories();
    }
}
