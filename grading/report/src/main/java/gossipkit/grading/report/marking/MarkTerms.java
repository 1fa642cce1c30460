package gossipkit.grading.report.marking;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What goes into one learner's mark beside the scores.
 *
 * @param parts the points of the parts that the instructor marks, by part
 * @param mark a final mark that the instructor has set. It overrides everything else
 */
public record MarkTerms(
        List<Correction> corrections, Map<String, Correction> parts, Optional<Correction> mark, Lateness lateness) {

    public static final MarkTerms NONE = of(Lateness.NONE);

    public static MarkTerms of(Lateness lateness) {
        return new MarkTerms(List.of(), Map.of(), Optional.empty(), lateness);
    }
}
