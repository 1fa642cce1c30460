package gossipkit.tests.seal.harness;

import java.util.List;
import java.util.stream.Stream;

/** The groups of "seal" rules that each have their own history check. A wrong {@code admit} fails only one group. */
public enum Concern {
    /** A call throws. Each constant has the number of the task that is blamed, here 0 for none, and its rules. */
    ROBUSTNESS(0),
    SEALING(1, "S1", "S2", "S3"),
    SIGNATURES(3, "A5"),
    /** Also belongs to task 3. The unused task number 9 distinguishes it from {@link #SIGNATURES}. */
    STRANGERS(9, "A1"),
    REPETITIONS(5, "A3", "A7"),
    POISON(6, "A6"),
    AGE(7, "A2"),
    TOKENS(8, "A4", "L1", "L2", "L3");

    private final int task;
    private final List<String> rules;

    Concern(int task, String... rules) {
        this.task = task;
        this.rules = List.of(rules);
    }

    static Concern ofRule(String rule) {
        return Stream.of(values())
                .filter(one -> one.rules.contains(rule))
                .findFirst()
                .orElse(ROBUSTNESS);
    }

    int task() {
        return task;
    }
}
