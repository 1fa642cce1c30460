package gossipkit.grading.report.marking;

import gossipkit.grading.core.result.Points;

/** Points, with the reason that the learner reads. */
public record Correction(Points points, String reason) {

    @Override
    public String toString() {
        return reason + ": " + (points.tenths() < 0 ? "" : "+") + points;
    }
}
