package gossipkit.grading.remote.testrunner;

/** A check has reached code that does not compile with the submission. Catching this error does not help. */
public final class NotCompiled extends Error {

    private static final long serialVersionUID = 1L;

    private NotCompiled(String reason) {
        super(reason);
    }

    /** Called in place of that code, which throws the result. */
    public static Error reached(String reason) {
        NotCompiled error = new NotCompiled(reason);
        CallMeter.stop(error);
        return error;
    }
}
