package gossipkit.grading.core.engine;

import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.result.Mismatch;
import java.util.Optional;

/**
 * How a mutant that passes all checks compares with the class that it came from. This is evidence, and no proof.
 *
 * @param check the id of the check whose run shows the difference; if there is none, of the check whose runs reach the
 *     mutation most often
 * @param calls how many calls both have answered
 * @param run the shortest run that was found in which they answer differently
 */
public record Witness(String check, long calls, Optional<Witness.Run> run) {

    /**
     * A run whose last call the two answer differently. All text in it is safe to print.
     *
     * @param length its number of calls
     * @param call the last one, with the member that gets it
     * @param answers the original's as what is expected; empty in an imported lab, whose answers are encoded
     * @param diagram the run up to that call
     * @param token replays it
     */
    public record Run(long length, String call, Optional<Mismatch> answers, Optional<Diagram> diagram, String token) {}
}
