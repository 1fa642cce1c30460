package gossipkit.grading.report.marking;

import gossipkit.grading.core.lab.TaskPoints;
import gossipkit.grading.core.result.Points;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * What the kit gives one part of a submission.
 *
 * @param maxPoints 100, unless a learners' grader lacks the hidden checks of whole tasks
 * @param result the outcome in a line, for a mark that nothing else changes
 * @param summand the outcome as the first line of a sum
 * @param obstacle what prevents a pass, whatever the points are
 * @param graded false if the code could not be run
 * @param compiles false if the code is missing, or the compiler refuses it
 * @param isStarter whether the work is the untouched starter
 */
public record Score(
        Points points,
        BigDecimal maxPoints,
        String result,
        String summand,
        Optional<String> obstacle,
        boolean graded,
        boolean compiles,
        boolean isStarter) {

    private static final int PERCENT = 100;

    /** A score out of 100 that passes by its points alone. */
    public static Score of(Points points, String result) {
        return new Score(points, TaskPoints.ALL, result, result, Optional.empty(), true, true, false);
    }

    public Score withCause(String cause) {
        return new Score(
                points, maxPoints, result + "; " + cause, summand, Optional.of(cause), graded, compiles, isStarter);
    }

    public Score withStarter(boolean starter) {
        return new Score(points, maxPoints, result, summand, obstacle, graded, compiles, starter);
    }

    public Score withCompiles(boolean isCompiled) {
        return new Score(points, maxPoints, result, summand, obstacle, graded, isCompiled, isStarter);
    }

    public boolean isFull() {
        return passes(PERCENT);
    }

    boolean passes(int passMark) {
        return obstacle.isEmpty()
                && points.tenths() * PERCENT >= Points.of(maxPoints).tenths() * passMark;
    }
}
