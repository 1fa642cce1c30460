package gossipkit.tests.sets.harness;

import gossipkit.sets.Dot;
import gossipkit.sets.SetState;
import gossipkit.tests.Contrast;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;

/** Compares what a state or a delta should say with what it says, and tells the referee of the first difference. */
record Judge(Referee referee) {

    static final int DELTAS = 5;
    private static final int NORMAL_FORM = 7;

    void compareForm(String where, SetState right, SetState found) {
        referee.noteUnlessEqual(NORMAL_FORM, "N1", "clock in " + where, right.clock(), found.clock());
        referee.noteUnlessEqual(NORMAL_FORM, "N1", "cloud in " + where, right.cloud(), found.cloud());
    }

    void compareDots(int task, String rule, String where, Meaning expected, Meaning found) {
        found.firstDifference(expected).ifPresent(dot -> report(task, wrongStage(rule, dot, where, expected, found)));
    }

    static RuleBroken wrongStage(String rule, Dot dot, String where, Meaning expected, Meaning found) {
        return new RuleBroken(
                Clauses.ofDot(rule, dot, expected, found), expected.stage(dot) + " in " + where, found.stage(dot));
    }

    void compareCounts(int task, String rule, String where, Meaning expected, Meaning found) {
        String clause = rule.equals("D1") ? Clauses.ofDelta(expected, found) : rule;
        if (!expected.increments().equals(found.increments())) {
            report(task, Contrast.broken(clause, "increments in " + where, expected.increments(), found.increments()));
        } else if (!expected.decrements().equals(found.decrements())) {
            report(task, Contrast.broken(clause, "decrements in " + where, expected.decrements(), found.decrements()));
        }
    }

    /** A wrong delta is replaced by a right one. A wrong state ends the run. */
    private void report(int task, RuleBroken broken) {
        if (task == DELTAS) {
            referee.note(task, broken);
        } else {
            referee.stop(task, broken);
        }
    }
}
