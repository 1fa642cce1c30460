package gossipkit.grading.core.analysis;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.ValueMismatch;
import java.util.Optional;

/**
 * Evidence about a survivor: how the mutant's answers compare with its original's. Other runs may show more.
 *
 * @param check the id of the check whose run shows the difference. Without a difference, the check whose runs most
 *     often reach the mutation, or the code near it
 * @param method the class and the method of that check
 * @param calls the number of calls whose answers were compared
 * @param run the shortest known run in which the two answer differently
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
     * @param call the last call, with the member that receives it
     * @param answers the original's answer as expected, and the mutant's as found
     * @param diagram the run on the mutant up to that call, as text
     */
    public record Run(
            long length, String call, Optional<ValueMismatch> answers, Optional<String> diagram, String token) {}
}
