package gossipkit.tests.@lab@;

import gossipkit.@lab@.@Lab@;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import net.jqwik.api.Example;

/** Task 2: only news is passed on. */
@Checks("news")
public class NewsChecks {

    @Example
    @Check(rules = "N1")
    void onlyAHigherLevelIsNews() {
        @Lab@ member = Subject.make(@Lab@.class, "a");
        requireNews(true, member, 310);
        requireNews(false, member, 290);
        requireNews(false, member, 310);
        requireNews(true, member, 311);
    }

    private static void requireNews(boolean expected, @Lab@ member, long level) {
        boolean found = member.hear(level);
        if (found != expected) {
            throw new RuleBroken("N1", "hear(" + level + ") returns " + expected, "it returns " + found);
        }
    }
}
