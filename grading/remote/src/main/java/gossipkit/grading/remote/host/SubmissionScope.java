package gossipkit.grading.remote.host;

/** Implemented by the class loaders of submissions, so that the kit can tell which stack frames are the learner's. */
public interface SubmissionScope {
    boolean isOfSubmission(String className);

    void reachedForbidden(String message);

    /** Whether a test has started threads, which could wake up a call that blocks. */
    default boolean hasThreads() {
        return false;
    }

    /** Whether this thread is in a call of a submission. */
    static boolean isRunning() {
        return SubmissionLine.running().isPresent();
    }

    /** The loops in which the submission has hit its step limit. By default none are remembered. */
    default KnownEndlessLoops endlessLoops() {
        return new KnownEndlessLoops();
    }
}
