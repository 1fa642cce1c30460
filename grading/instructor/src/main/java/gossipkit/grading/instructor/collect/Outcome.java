package gossipkit.grading.instructor.collect;

/** What a run has found in one repository. */
sealed interface Outcome {

    enum Fetched implements Outcome {
        NEW,
        CHANGED,
        UNCHANGED
    }

    /** @param message names the repository and the cause */
    record Failed(String message) implements Outcome {}
}
