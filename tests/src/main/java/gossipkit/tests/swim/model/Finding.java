package gossipkit.tests.swim.model;

import gossipkit.tests.RuleBroken;
import java.util.stream.Stream;

/**
 * A broken SWIM rule, in the form in which the {@link Model} reports it to checks written for release 1.1.0. If
 * {@code diverged}, the member is now in another state than the model, so nothing more can be judged.
 */
@Deprecated(since = "1.2.0")
public record Finding(Clause clause, String expected, String found, boolean diverged) {

    /** Names the first clause of the rule and the task, as {@link OldClauses} does. */
    static Finding of(int task, RuleBroken broken, boolean diverged) {
        Clause clause = Stream.of(Clause.values())
                .filter(one -> one.task() == task && one.rule().equals(broken.rule()))
                .findFirst()
                .orElseThrow();
        return new Finding(clause, broken.expected(), broken.found(), diverged);
    }

    public RuleBroken asFailure() {
        return new RuleBroken(clause.rule(), expected, found);
    }
}
