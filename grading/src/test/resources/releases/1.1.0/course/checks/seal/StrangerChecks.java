package gossipkit.tests.seal.hidden;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.seal.harness.Histories;
import gossipkit.tests.seal.harness.Move;
import java.util.List;
import net.jqwik.api.Example;

@Checks("forged")
public class StrangerChecks {

    @Example
    @Check(rules = "A1")
    void malloryIsAStranger() {
        Histories.demand("A1", List.of(new Move(Move.Kind.WINDOW, 0, 8), new Move(Move.Kind.MESSAGE, 3, 0)));
    }
}
