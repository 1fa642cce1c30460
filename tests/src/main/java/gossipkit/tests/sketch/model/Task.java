package gossipkit.tests.sketch.model;

/** The tasks of the lab, in their order. */
public enum Task {
    FILTER("F2.only-add-and-merge"),
    SIZE("S1.changes-nothing"),
    REGISTERS("H3.the-filter-stays-right"),
    MERGE("M1.later-calls-see-it"),
    ESTIMATE("E3.changes-nothing"),
    DIGEST("D4");

    private final String sideEffectClause;

    Task(String sideEffectClause) {
        this.sideEffectClause = sideEffectClause;
    }

    int number() {
        return ordinal() + 1;
    }

    /** The clause that is broken if the calls of this task spoil the work of an earlier one. */
    String clauseForSpoiling(Task earlier) {
        return this == MERGE && earlier == REGISTERS ? "M2.later-calls-see-it" : sideEffectClause;
    }
}
