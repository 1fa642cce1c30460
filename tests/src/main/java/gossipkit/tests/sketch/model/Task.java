package gossipkit.tests.sketch.model;

/** The tasks of the lab, in their order. */
public enum Task {
    FILTER("F2"),
    SIZE("S1"),
    REGISTERS("H3"),
    MERGE("M1"),
    ESTIMATE("E3"),
    DIGEST("D4");

    private final String sideEffectRule;

    Task(String sideEffectRule) {
        this.sideEffectRule = sideEffectRule;
    }

    int number() {
        return ordinal() + 1;
    }

    /** The rule that is broken if the calls of this task spoil the work of an earlier one. */
    String ruleForSpoiling(Task earlier) {
        return this == MERGE && earlier == REGISTERS ? "M2" : sideEffectRule;
    }
}
