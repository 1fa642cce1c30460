package gossipkit.tests.@lab@;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.@lab@.@Lab@;
import gossipkit.tests.Demands;
import gossipkit.tests.@lab@.harness.Members;
import gossipkit.tests.protocol.ManualGroup;
import gossipkit.tests.protocol.Roles;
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
        History.demand(Model.NEWS, List.of(Step.read(310), Step.receive(290), Step.receive(310)));
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = "N1")
    void anyHistory(@ForAll("histories") List<Step> steps) {
        History.demand(Model.NEWS, steps);
    }

    @Example
    @Check(rules = {"H1", "N1"})
    void newsReachesTheWholeGroup() {
        var group = new ManualGroup<>(Members.PROTOCOL, Members.SIZE, Roles.honest());
        group.call(1, "read(310)", member -> member.read(310));
        group.deliverAll("N1", Members.SIZE * Members.SIZE);
        for (int node = 1; node <= Members.SIZE; node++) {
            long found = group.ask(node, "highest()", @Lab@::highest);
            Demands.demandEqual("H1", "highest() of node" + node, 310L, found);
        }
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Steps.histories();
    }
}
