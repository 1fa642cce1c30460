package gossipkit.tests.@lab@;

import gossipkit.@lab@.@Lab@;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Measurement;
import gossipkit.tests.@lab@.harness.Members;
import gossipkit.tests.protocol.ManualGroup;
import gossipkit.tests.protocol.Roles;
import net.jqwik.api.Example;

/** What the class is for. A guarantee looks at the outcome of a whole run, and at no rule. */
@Checks(Checks.GUARANTEES)
public class Guarantees {

    private static final int DELIVERIES_MAX = 100;

    @Example
    @Check(rules = {})
    void allMembersLearnTheHighestLevel() {
        var group = new ManualGroup<>(Members.PROTOCOL, Members.SIZE, Roles.honest());
        group.call(1, "read(310)", member -> member.read(310));
        group.call(2, "read(290)", member -> member.read(290));
        for (int done = 0; done < DELIVERIES_MAX && !group.waiting().isEmpty(); done++) {
            group.deliver(group.waiting().get(0));
        }
        int wrong = 0;
        for (int node = 1; node <= Members.SIZE; node++) {
            wrong += group.ask(node, "highest()", @Lab@::highest) == 310 ? 0 : 1;
        }
        Measurement.of("members that end with another level", wrong).demandNone();
    }
}
