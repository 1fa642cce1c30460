package gossipkit.grading.instructor.review;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import java.util.concurrent.atomic.AtomicReference;
import net.jqwik.api.Example;

/** A check that fails every subject with the first seed that it sees, and with no other. */
@Checks("indirect_probe")
final class FirstSeedSpecimens {

    private static final AtomicReference<Long> FIRST = new AtomicReference<>();

    @Check(rules = "P4")
    @Swim.Told(essential = true)
    @Example
    void failsByLuck() {
        long seed = Subject.seedFor("luck");
        FIRST.compareAndSet(null, seed);
        if (FIRST.get() == seed) {
            throw new RuleBroken("P4", "another seed", "the first one");
        }
    }
}
