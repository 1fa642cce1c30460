package gossipkit.grading.remote.host;

/** A class loader that has the classes of a submission, alone or beside tests. */
public interface SubmissionScope {
    /** Whether the class with that binary name is the submission's. */
    boolean isOfSubmission(String className);

    /** Remembers that the submission has reached forbidden code. */
    void reachedForbidden(String message);

    /** Whether a test has started threads, which could wake up a call that blocks. */
    default boolean hasThreads() {
        return false;
    }

    /** Whether this thread is in a call of a submission. */
    static boolean isRunning() {
        return SubmissionLine.running().isPresent();
    }

    /** The loops in which its calls have used up their steps. By default it remembers none. */
    default EndlessLoops endlessLoops() {
        return new EndlessLoops();
    }
}
