package gossipkit.grading.instructor.cli;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import net.jqwik.api.Example;

/** Checks that every subject fails or passes, and that learners are not to know. */
@Checks("bootstrap")
final class HiddenSpecimens {

    @Check(rules = "M6")
    @Swim.Told(hints = {"whispered once", "whispered twice", "whispered thrice"})
    @Example
    void confidentialMatter() {
        throw new RuleBroken("M6", "something confidential", "something else that is");
    }

    @Check(rules = "M5")
    @Swim.Told(hints = {"whispered once", "whispered twice", "whispered thrice"})
    @Example
    void undercoverMatter() {
        // Nothing to find.
    }
}
