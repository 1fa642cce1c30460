package gossipkit.tests.sketch.model;

/** The tasks of the lab "sketch", in order. Each names the clause that forbids its calls to corrupt the sketch. */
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

    /** Returns the clause that is broken if this task's calls corrupt what an earlier task maintains. */
    String clauseForSpoiling(Task earlier) {
        return this == MERGE && earlier == REGISTERS ? "M2.later-calls-see-it" : sideEffectClause;
    }
}
