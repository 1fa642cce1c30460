package gossipkit.tests.@lab@;

import gossipkit.@lab@.@Lab@;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Measurement;
import gossipkit.tests.Subject;
import java.util.List;
import net.jqwik.api.Example;

/** What the class is for. A guarantee looks at the outcome of a whole run, and at no rule. */
@Checks(Checks.GUARANTEES)
public class Guarantees {

    private static final List<Long> LEVELS = List.of(290L, 310L, 250L);

    @Example
    @Check(rules = {})
    void allMembersLearnTheHighestLevel() {
        int wrong = 0;
        for (int first = 0; first < LEVELS.size(); first++) {
            @Lab@ member = Subject.make(@Lab@.class, "node" + (first + 1));
            for (int i = 0; i < LEVELS.size(); i++) {
                member.hear(LEVELS.get((first + i) % LEVELS.size()));
            }
            wrong += member.highest() == 310 ? 0 : 1;
        }
        Measurement.of("members that end with another level", wrong).demandNone();
    }
}
