package gossipkit.tests.swim.model;

import static org.apiguardian.api.API.Status.INTERNAL;

import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import org.apiguardian.api.API;

/** The classic mistakes that the SWIM model can see in a history; the lab calls them A and B, in this order. */
@API(status = INTERNAL)
public enum Symptom {
    NO_INDIRECT_PROBE,
    LOSING_REFUTATION;

    /** The task to blame: a negative pseudo number, so that another bug of the real task does not hide the symptom. */
    public int task() {
        return -1 - ordinal();
    }

    void note(Referee referee, Clause clause, String expected, String found) {
        if (referee.endsRuns()) {
            referee.note(task(), new RuleBroken(clause.id(), expected, found).asSymptom());
        }
    }
}
