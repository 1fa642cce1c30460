package gossipkit.tests.swim.model;

import static org.apiguardian.api.API.Status.INTERNAL;

import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import org.apiguardian.api.API;

/** The classic mistakes that the model can see in a history. */
@API(status = INTERNAL)
public enum Symptom {
    NO_INDIRECT_PROBE,
    LOSING_REFUTATION;

    /** Each counts as a task of its own, so that a lesser mistake of the real task does not end the search. */
    public int task() {
        return -1 - ordinal();
    }

    void note(Referee referee, Clause clause, String expected, String found) {
        if (referee.endsRuns()) {
            referee.note(task(), new RuleBroken(clause.id(), expected, found).asSymptom());
        }
    }
}
