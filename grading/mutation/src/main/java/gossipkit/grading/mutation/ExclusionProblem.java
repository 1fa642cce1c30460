package gossipkit.grading.mutation;

/** A problem with a line in a file of exclusions: an error if the kit has refuted it, a warning if it has no effect. */
public record ExclusionProblem(boolean isError, String message) {

    @Override
    public String toString() {
        return (isError ? "error: " : "warning: ") + message + ".";
    }
}
