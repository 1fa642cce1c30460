package gossipkit.tests.rumour.harness;

import gossipkit.tests.RuleBroken;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The rules that a check asks for. Whoever breaks another one has not solved an earlier task, or has not come to a
 * later one.
 *
 * @param ids of the rules
 */
record AskedRules(Set<String> ids) {

    /**
     * @param holds whether it is so
     * @param expected what the rules demand, as the end of a sentence that begins with "expected"
     * @param found what is there instead
     * @param rules those that demand it; the first one that is asked for is blamed
     * @throws RuleBroken if it is not so, and one of them is asked for
     */
    void demand(boolean holds, Supplier<String> expected, Object found, String... rules) {
        if (!holds) {
            Arrays.stream(rules).filter(ids::contains).findFirst().ifPresent(rule -> {
                throw new RuleBroken(rule, expected.get(), String.valueOf(found));
            });
        }
    }
}
