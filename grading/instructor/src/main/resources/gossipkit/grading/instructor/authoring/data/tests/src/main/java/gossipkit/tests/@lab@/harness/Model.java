package gossipkit.tests.@lab@.harness;

import gossipkit.tests.Referee;

/** The rules of the lab, word for word. It sees each call with its answer, and reports mistakes to the referee. */
public final class Model {

    /** The number of a task: a mistake fails only the checks of the task that it belongs to. */
    public static final int HIGHEST = 1;

    /** The second task. */
    public static final int NEWS = 2;

    private final Referee referee;
    private long highest;

    Model(Referee referee) {
        this.referee = referee;
    }

    /** The member heard that level, and gave that answer. */
    void heard(long level, boolean answer) {
        referee.noteUnlessEqual(NEWS, "N1", "hear(" + level + ")", level > highest, answer);
        highest = Math.max(highest, level);
    }

    /** The member returned that from {@code highest()}. */
    void showed(long found) {
        referee.noteUnlessEqual(HIGHEST, "H1", "highest()", highest, found);
    }

    long highest() {
        return highest;
    }
}
