package gossipkit.grading.mutation;

/**
 * What is wrong with a line in a file of exclusions.
 *
 * @param isError whether the kit has refuted the exclusion; otherwise the line only has no effect
 */
public record ExclusionProblem(boolean isError, String message) {

    @Override
    public String toString() {
        return (isError ? "error: " : "warning: ") + message + ".";
    }
}
