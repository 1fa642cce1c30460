package gossipkit.grading.instructor.mutation;

import java.util.List;
import java.util.Optional;

/**
 * A mutation that PIT tried.
 *
 * @param file the source file's name
 * @param line its number, from 1
 * @param source the line itself, without indentation
 * @param method {@code Class.method}
 * @param mutator PIT's name for what it did, such as {@code MathMutator}
 * @param description what it did, in PIT's words
 * @param status PIT's word for what came of it, such as {@code KILLED}
 * @param killedBy the ids of the checks that noticed
 * @param proof why no check can notice; empty if one did, or if that is open
 */
public record PitMutation(
        String file,
        int line,
        String source,
        String method,
        String mutator,
        String description,
        String status,
        List<String> killedBy,
        Optional<String> proof) {

    private static final List<String> UNNOTICED = List.of("SURVIVED", "NO_COVERAGE");

    /** Whether no check noticed. */
    public boolean survived() {
        return UNNOTICED.contains(status);
    }

    /** Whether it may be a gap in the checks: no check noticed, and nobody has proven that none can. */
    public boolean isOpen() {
        return survived() && proof.isEmpty();
    }

    /** With the proof that it has in that list, if no check noticed. */
    PitMutation provenBy(EquivalentMutations equivalent) {
        return survived()
                ? new PitMutation(
                        file, line, source, method, mutator, description, status, killedBy, equivalent.proof(this))
                : this;
    }

    /** As the list of equivalent mutations names it: by what stays when lines move. */
    public String key() {
        return method + " | " + mutator + " | " + source;
    }
}
