package gossipkit.grading.core.engine;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Checks in which the smallest samples fail for another reason than the others. */
@Checks("leave")
final class ShrinkingSpecimens {

    private static final int SMALL = 2;

    @Check(rules = {"L1", "L2"})
    @Swim.Told(hints = {})
    @Property(tries = 1, seed = "1", edgeCases = EdgeCasesMode.NONE)
    void breaksAnotherRule(@ForAll @IntRange(max = 1_000_000) int size) {
        throw new RuleBroken(size < SMALL ? "L2" : "L1", "nothing", "size " + size);
    }

    @Check(rules = "L1")
    @Swim.Told(hints = {})
    @Property(tries = 1, seed = "1", edgeCases = EdgeCasesMode.NONE)
    void crashes(@ForAll @IntRange(max = 1_000_000) int size) {
        if (size < SMALL) {
            throw new IllegalArgumentException("too small");
        }
        throw new RuleBroken("L1", "nothing", "size " + size);
    }
}
