package gossipkit.grading.core.analysis;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.Mismatch;
import java.util.Optional;

/**
 * How a mutant that passes all checks compares with the class that it came from. Other runs may show more.
 *
 * @param check the id of the check whose run shows the difference; if there is none, of the check whose runs come to the
 *     mutation, or near it, most often
 * @param method the class and the method of that check
 * @param calls how many calls both have answered
 * @param run the shortest run that was found in which they answer differently
 */
public record Witness(String check, String method, long calls, Optional<Witness.Run> run) {

    static Witness of(CheckInfo check, long calls, Optional<Witness.Run> run) {
        String method = check.type().getSimpleName() + "." + check.method().getName();
        return new Witness(check.id(), method, calls, run);
    }

    /**
     * A run whose last call the mutant and its original answer differently. All text in it is safe to print.
     *
     * @param length its number of calls
     * @param call the last one, with the member that gets it
     * @param answers the original's as what is expected
     * @param diagram the run on the mutant up to that call, as text
     * @param token replays it
     */
    public record Run(long length, String call, Optional<Mismatch> answers, Optional<String> diagram, String token) {}
}
