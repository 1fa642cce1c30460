package gossipkit.grading.gradebook.marking;

import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.report.marking.MarkingScheme;
import java.util.Map;
import java.util.Optional;

/** Marking schemes for tests. */
public final class Schemes {
    private Schemes() {}

    /** A scheme without parts, in which 70 points pass and a late day costs 10. */
    public static MarkingScheme plain(MarkingScheme.Work work) {
        return new MarkingScheme(work, 70, Map.of(), LatePolicy.DEFAULT, Optional.empty());
    }
}
