package gossipkit.tests.sets.harness;

import static gossipkit.tests.Demands.demandEqual;

import gossipkit.sets.Dot;
import gossipkit.tests.RuleBroken;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares what a run should lead to with what it does, as far as certain rules demand it.
 *
 * @param rules the only rules that count
 */
record Judge(Set<String> rules) {

    boolean looksAt(String rule) {
        return rules.contains(rule);
    }

    void equal(String rule, String what, Object expected, Object found) {
        if (looksAt(rule)) {
            demandEqual(rule, what, expected, found);
        }
    }

    /** @param where in whose eyes the dot has that stage: a replica, or something that was returned */
    void stage(String rule, Dot dot, String where, Meaning expected, Meaning found) {
        if (looksAt(rule)
                && !Objects.equals(expected.dots().get(dot), found.dots().get(dot))) {
            throw new RuleBroken(rule, expected.stage(dot) + " in " + where, found.stage(dot));
        }
    }

    void stages(String rule, String where, Meaning expected, Meaning found) {
        Set<Dot> all = new TreeSet<>(expected.dots().keySet());
        all.addAll(found.dots().keySet());
        all.forEach(dot -> stage(rule, dot, where, expected, found));
    }

    void counts(String rule, String where, Meaning expected, Meaning found) {
        equal(rule, "counts in " + where, expected.counts(), found.counts());
    }
}
