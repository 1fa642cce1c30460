package gossipkit.grading.core.engine;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import net.jqwik.api.Example;

/** A check that is broken itself. */
@Checks("leave")
final class LeaveSpecimens {

    @Check(rules = "L1")
    @Swim.Told(hints = {})
    @Example
    void breaksDown() {
        throw new IllegalStateException("a mistake in the check");
    }
}
