package gossipkit.tests.@lab@;

import gossipkit.@lab@.@Lab@;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;

/** Task 1: a member knows how high the water was. */
@Checks("highest")
public class HighestChecks {

    @Example
    @Check(rules = "H1")
    void aLevelIsRemembered() {
        @Lab@ member = Subject.make(@Lab@.class, "a");
        requireHighest(0, member);
        member.hear(310);
        requireHighest(310, member);
    }

    @Property(tries = 100)
    @Check(rules = "H1")
    void levelsComeInAnyOrder(@ForAll @Size(max = 10) List<@LongRange(min = 1, max = 1000) Long> levels) {
        @Lab@ member = Subject.make(@Lab@.class, "a");
        long highest = 0;
        for (long level : levels) {
            member.hear(level);
            highest = Math.max(highest, level);
            requireHighest(highest, member);
        }
    }

    private static void requireHighest(long expected, @Lab@ member) {
        long found = member.highest();
        if (found != expected) {
            throw new RuleBroken("H1", "highest() returns " + expected, "it returns " + found);
        }
    }
}
